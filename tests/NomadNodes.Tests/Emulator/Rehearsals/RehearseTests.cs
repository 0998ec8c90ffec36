using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Rehearsals;

public sealed class RehearseTests
{
    private const string Web =
        """{"Job": {"ID": "web", "Datacenters": ["*"], "TaskGroups": [{"Name": "g", "Count": 2,"""
        + """ "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}, "Resources": {"CPU": 100, "MemoryMB": 128}}]}]}}""";

    [Fact]
    public async Task Rehearsal_ReportsTheJobs_AndChangesNothing()
    {
        await using var server = await StartAsync(nodes: 2);
        var before = server.Index;

        var report = await server.SendOkAsync("POST", "/_emulator/rehearse", """{"Filter": "Name == \"fleet-00001\""}""");

        Assert.Equal(before, server.Index);
        Assert.True(report.GetProperty("Finished").GetBoolean());
        var job = Assert.Single(report.GetProperty("Jobs").EnumerateArray());
        Assert.Equal(
            ("web", 2, 2, ""),
            (job.GetProperty("JobID").GetString(), job.GetProperty("Before").GetInt32(),
                job.GetProperty("After").GetInt32(), job.GetProperty("Unplaced").GetString()));
        Assert.Equal("0s", report.GetProperty("Timeline")[0].GetProperty("After").GetString());
    }

    [Fact]
    public async Task Rehearsal_ExplainsWhyAllocationsHaveNoPlace()
    {
        await using var server = await StartAsync(nodes: 1);

        var report = await server.SendOkAsync("POST", "/_emulator/rehearse", """{"Filter": "NodePool == default"}""");

        var job = Assert.Single(report.GetProperty("Jobs").EnumerateArray());
        Assert.Equal(
            (0, "no eligible node in the node pool default and the job's datacenters"),
            (job.GetProperty("After").GetInt32(), job.GetProperty("Unplaced").GetString()));
    }

    [Fact]
    public async Task Rehearsal_ThatDoesNotEnd_SaysWhatTheDrainWaitsFor()
    {
        await using var server = await StartAsync(nodes: 1);

        var report = await server.SendOkAsync("POST", "/_emulator/rehearse", """{"Filter": "NodePool == default", "Longest": "10m"}""");

        var drain = Assert.Single(report.GetProperty("Drains").EnumerateArray());
        Assert.StartsWith("web: no node for the replacement", drain.GetProperty("WaitsFor")[0].GetString());
    }

    [Theory]
    [InlineData("{}", "Filter: is missing.")]
    [InlineData("""{"Filter": "Name == nobody"}""", "Filter: no node matches 'Name == nobody'.")]
    [InlineData("""{"Filter": "Name =="}""", "Filter: 1:8 (7): no match found")]
    [InlineData("""{"Filter": "Drain == maybe"}""", "Filter: error finding value in datum")]
    [InlineData("""{"Nodes": ["x"]}""", "Nodes[0]: the node 'x' does not exist.")]
    [InlineData("""{"Filter": "Name == a", "Deadline": "soon"}""", "Deadline: 'soon' is not a valid duration.")]
    [InlineData("""{"Filter": "Name == a", "Runs": 0}""", "Runs: 0 is not valid. Use a number from 1 to 100.")]
    [InlineData("""{"Filter": "Name == a", "Runs": 101}""", "Runs: 101 is not valid.")]
    [InlineData(
        """{"Filter": "Name == a", "Longest": "2562047h"}""",
        "Longest: '2562047h' is not a valid duration. Use 24h, for example, and at most 87840h.")]
    public async Task Rehearsal_IsRejected_IfItsRequestIsNotValid(string body, string reason)
    {
        await using var server = await StartAsync(nodes: 1);

        using var response = await server.Client.PostAsync(new Uri("/_emulator/rehearse", UriKind.Relative), new StringContent(body));

        Assert.Equal(400, (int)response.StatusCode);
        Assert.Contains(reason, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static async Task<TestServer> StartAsync(int nodes)
    {
        var server = await TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{nodes}}}""");
        using var response = await server.Client.PutAsync(new Uri("/v1/jobs", UriKind.Relative), new StringContent(Web));
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        return server;
    }
}
