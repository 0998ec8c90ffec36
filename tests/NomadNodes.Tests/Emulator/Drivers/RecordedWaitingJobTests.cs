using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>Replays what tools/recorder/waiting_jobs.py has recorded on two real agents. Here, their nodes share a class.</summary>
public sealed partial class RecordedWaitingJobTests
{
    /// <summary>Gets the pattern of the real driver's error. A simulated task gets the driver's HealthDescription instead.</summary>
    [GeneratedRegex("Failed to create container configuration .* the daemon hangs")]
    private static partial Regex DriverError { get; }

    [Theory]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task EachStep_HasTheResultOfRealAgents(string version)
    {
        var file = Repository.PathOf("tests", "NomadNodes.Tests", "Emulator", "Drivers", "driver-health.json");
        var recording = DriverError.Replace(await File.ReadAllTextAsync(file), "Failed to connect to docker daemon");
        await using var server = await StartAsync(version);

        foreach (var step in JsonNode.Parse(recording)!["waiting_jobs"]!.AsArray())
        {
            await ActAsync(server, step!);
            await AdvanceAsync(server, "15s");

            var result = await ObserveAsync(server);
            Assert.True(JsonNode.DeepEquals(step!["result"], result), $"{step.GetPath()} is {step}, but the result is {result}");
        }
    }

    private static async Task ActAsync(TestServer server, JsonNode step)
    {
        var id = (string?)step["node"] == "full" ? TestServer.OtherId : TestServer.NodeId;
        var agent = $"/_emulator/node/{id}";
        await ((string?)step["do"] switch
        {
            "add" => AddNodeAsync(server, id, $$"""
                "Name": "{{step["node"]}}", "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": {{step["MemoryMB"]}} } },
                """),
            "run" => server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{step["job"]}} }"""),
            "driver" => server.SendOkAsync("PUT", $"{agent}/driver", $$"""{"Name": "docker", "Healthy": {{step["Healthy"]}} }"""),
            "eligibility" => server.SendOkAsync("PUT", $"/v1/node/{id}/eligibility", $$"""{"Eligibility": "{{step["Eligibility"]}}"}"""),
            "reboot" => server.SendOkAsync("PUT", $"{agent}/reboot", """{"ByService": false}"""),
            "restart" => server.SendOkAsync("PUT", "/_emulator/nodes", (await server.ReadNodeAsync(id)).GetRawText()),
            var other => throw new ArgumentException(other, nameof(step)),
        });
    }

    private static async Task<JsonNode?> ObserveAsync(TestServer server)
    {
        var evaluations = (await server.Client.GetFromJsonAsync<JsonArray>("/v1/evaluations"))!.OfType<JsonObject>();
        var allocations = (await server.Client.GetFromJsonAsync<JsonArray>("/v1/allocations"))!.OfType<JsonObject>().ToList();
        return JsonSerializer.SerializeToNode(new
        {
            Blocked = evaluations.Where(one => $"{one["Status"]}" == "blocked")
                .Select(one => $"{one["JobID"]}").Order(StringComparer.Ordinal),
            Allocations = allocations.Select(one => $"{one["JobID"]} {one["NodeName"]} {one["ClientStatus"]}")
                .Order(StringComparer.Ordinal),
            FailedTasks = allocations.Where(one => $"{one["ClientStatus"]}" == "failed")
                .ToDictionary(one => $"{one["JobID"]}", one => Describe(one["TaskStates"]!["t"]!)),
        });
    }

    private static object Describe(JsonNode task) => new
    {
        State = task["State"],
        Failed = task["Failed"],
        Restarts = task["Restarts"],
        Events = task["Events"]!.AsArray().Reverse().TakeWhile(one => (string?)one!["Type"] != "Started").Reverse()
            .Select(one => one!.AsObject().Where(field => field.Key != "Time" && HasValue(field.Value)).ToDictionary()),
    };

    private static bool HasValue(JsonNode? value) => value?.ToJsonString() is not (null or "0" or "false" or "\"\"" or "{}");
}
