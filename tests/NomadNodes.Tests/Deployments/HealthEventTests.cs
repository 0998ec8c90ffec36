using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Deployments;

/// <summary>The expected events are those of Nomad 1.11.3 with a real client.</summary>
public sealed class HealthEventTests
{
    [Fact]
    public async Task ReportOfAClient_IsOneEventOfTheDeployment()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);

        await RunAsync(server, "web", "service", """ "Count": 2, """);

        Assert.Equal(["PlanResult running 0", "AllocationUpdated running 2", "PlanResult successful 2"], await EventsAsync(server));
    }

    [Fact]
    public async Task ManualHealth_IsOneEvent_IfItChangesTheDeployment()
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new() { Mode = ClockMode.Manual }, Simulation = new() { Realistic = true } });
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service", """ "Count": 3, "Update": {"HealthCheck": "manual"}, """);
        var ids = (await RunningAsync(server, "web")).ConvertAll(alloc => alloc.GetProperty("ID").GetRawText());
        var deployment = (await server.SendOkAsync("GET", "/v1/job/web/deployment")).GetProperty("ID");

        await SetAsync("HealthyAllocationIDs", ids[..2]);
        await SetAsync("HealthyAllocationIDs", ids[..1]);
        await SetAsync("UnhealthyAllocationIDs", ids[2..]);

        Assert.Equal(
            ["PlanResult running 0", "DeploymentAllocHealth running 2", "DeploymentAllocHealth failed 2"], await EventsAsync(server));

        Task SetAsync(string field, List<string> allocs) => server.SendOkAsync(
            "PUT",
            $"/v1/deployment/allocation-health/{deployment}",
            $$"""{"DeploymentID": "{{deployment}}", "{{field}}": [{{string.Join(',', allocs)}}]}""");
    }

    /// <summary>Gets the type, the status and the healthy allocations of each event so far. A new pool marks their end.</summary>
    private static async Task<List<string>> EventsAsync(TestServer server)
    {
        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "end"}""");
        using var stream = await RawStream.OpenAsync(server.Port, "?index=1&topic=Deployment&topic=NodePool:end");
        List<string> events = [];
        while (true)
        {
            foreach (var one in JsonNode.Parse((await stream.NextLineAsync())!)!["Events"]?.AsArray() ?? [])
            {
                if (one!["Payload"]!["Deployment"] is not { } deployment)
                {
                    return events;
                }

                events.Add($"{one["Type"]} {deployment["Status"]} {deployment["TaskGroups"]!["g"]!["HealthyAllocs"]}");
            }
        }
    }
}
