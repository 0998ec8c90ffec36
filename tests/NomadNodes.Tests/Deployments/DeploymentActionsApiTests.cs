using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Deployments;

public sealed class DeploymentActionsApiTests
{
    [Fact]
    public async Task LatePromotion_RenewsTheProgressDeadline()
    {
        await using var server = await StartWithNodeAsync();
        await RegisterAsync(server, """{"Canary": 1}""", revision: 0);
        await RegisterAsync(server, """{"Canary": 1}""", revision: 1);
        await AdvanceAsync(server, "15m");

        await ActAsync(server, "promote", """ "All": true """);
        await AdvanceAsync(server, "1m");

        Assert.Equal("successful", (await ReadAsync(server)).GetProperty("Status").GetString());
    }

    [Theory]
    [InlineData(false, null, null, false, true)]
    [InlineData(false, "pause", """ "Pause": true """, false, false)]
    [InlineData(false, "promote", """ "All": true """, false, false)]
    [InlineData(true, null, null, true, true)]
    [InlineData(true, "pause", """ "Pause": true """, false, false)]
    public async Task Statuses_ShowThePromotion_OfARunningDeployment(
        bool autoPromote, string? action, string? members, bool allAutoPromote, bool requiresPromotion)
    {
        await using var server = await StartWithNodeAsync();
        await RegisterAsync(server, "{}", revision: 0);
        await RegisterAsync(
            server, JsonSerializer.Serialize(new { Canary = 1, AutoPromote = autoPromote, HealthCheck = "manual" }), revision: 1);
        if (action == "promote")
        {
            var canaries = (await ReadGroupAsync(server)).GetProperty("PlacedCanaries").GetRawText();
            await ActAsync(server, "allocation-health", $""" "HealthyAllocationIDs": {canaries} """);
        }

        if (action is not null)
        {
            await ActAsync(server, action, members!);
        }

        var latest = (await server.SendOkAsync("GET", "/v1/jobs/statuses"))[0].GetProperty("LatestDeployment");
        Assert.True(latest.GetProperty("IsActive").GetBoolean());
        Assert.Equal(allAutoPromote, latest.GetProperty("AllAutoPromote").GetBoolean());
        Assert.Equal(requiresPromotion, latest.GetProperty("RequiresPromotion").GetBoolean());
    }

    [Fact]
    public async Task LatestDeployment_HasTheIndexOfAllDeployments()
    {
        await using var server = await StartWithNodeAsync();
        await RunAsync(server, "web", "service");
        await RunAsync(server, "other", "service");

        using var latest = await server.Client.GetAsync("/v1/job/web/deployment");
        using var all = await server.Client.GetAsync("/v1/deployments");

        Assert.Equal(all.Headers.GetValues("X-Nomad-Index"), latest.Headers.GetValues("X-Nomad-Index"));
    }

    [Fact]
    public async Task Promotion_MarksAGroupWithoutCanaries_AndLeavesAPauseAsItIs()
    {
        await using var server = await StartWithNodeAsync();
        await RegisterAsync(server, """{"HealthCheck": "manual"}""", revision: 0);
        await ActAsync(server, "pause", """ "Pause": true """);

        await ActAsync(server, "promote", """ "All": true """);

        Assert.True((await ReadGroupAsync(server)).GetProperty("Promoted").GetBoolean());
        Assert.Equal("Deployment is paused", (await ReadAsync(server)).GetProperty("StatusDescription").GetString());
    }

    [Theory]
    [InlineData(""" "HealthyAllocationIDs": ["ID", "ID", "ID"]""", 1, 0)]
    [InlineData(""" "HealthyAllocationIDs": ["ID"], "UnhealthyAllocationIDs": ["ID", "ID"]""", 0, 1)]
    public async Task RepeatedAllocation_CountsOnce(string lists, int healthy, int unhealthy)
    {
        await using var server = await StartWithNodeAsync();
        await RegisterAsync(server, """{"HealthCheck": "manual"}""", revision: 0);
        var id = (await RunningAsync(server, "web"))[0].GetProperty("ID").GetRawText();

        await ActAsync(server, "allocation-health", lists.Replace("\"ID\"", id, StringComparison.Ordinal));

        var group = await ReadGroupAsync(server);
        Assert.Equal(healthy, group.GetProperty("HealthyAllocs").GetInt32());
        Assert.Equal(unhealthy, group.GetProperty("UnhealthyAllocs").GetInt32());
    }

    [Fact]
    public async Task AutomaticRevert_RestoresTheSource()
    {
        await using var server = await StartWithNodeAsync();
        await RegisterAsync(server, """{"AutoRevert": true}""", revision: 0);
        await RegisterAsync(server, """{"AutoRevert": true, "Canary": 1}""", revision: 1);

        await ActAsync(server, "fail", """ "All": true """);

        var submission = await server.SendOkAsync("GET", "/v1/job/web/submission?version=2");
        Assert.Equal("revision 0", submission.GetProperty("Source").GetString());
    }

    private static async Task<TestServer> StartWithNodeAsync()
    {
        var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual },
            Simulation = new() { UseJobTimes = true },
        });
        await AddNodeAsync(server);
        return server;
    }

    private static async Task RegisterAsync(TestServer server, string update, int revision)
    {
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Submission": {"Source": "revision {{revision}}", "Format": "hcl2"},
             "Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 3, "Update": {{update}},
                     "Tasks": [{"Name": "t", "Driver": "docker", "Env": {"V": "{{revision}}"} }]}]} }
            """);
        await AdvanceAsync(server, "1m");
    }

    private static async Task ActAsync(TestServer server, string action, string members)
    {
        var id = (await ReadAsync(server)).GetProperty("ID").GetString();
        await server.SendOkAsync("POST", $"/v1/deployment/{action}/{id}", $$"""{"DeploymentID": "{{id}}", {{members}} }""");
    }

    private static Task<JsonElement> ReadAsync(TestServer server) => server.SendOkAsync("GET", "/v1/job/web/deployment");

    private static async Task<JsonElement> ReadGroupAsync(TestServer server) =>
        (await ReadAsync(server)).GetProperty("TaskGroups").GetProperty("g");
}
