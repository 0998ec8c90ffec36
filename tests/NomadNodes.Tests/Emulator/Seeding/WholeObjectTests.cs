using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;
using static NomadNodes.Tests.Support.TestServer;

namespace NomadNodes.Tests.Emulator;

/// <summary>A seed that describes an object only in part gives one that a real cluster could have.</summary>
public sealed class WholeObjectTests : IAsyncLifetime
{
    private const string State = "/_emulator/state";
    private const string Tasks = """ "Tasks": [{"Name": "t", "Driver": "docker"}]""";
    private const string OneAlloc = $$""" "Allocs": [{"NodeID": "{{NodeId}}", "ClientStatus": "running"}],""";

    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await ManualCluster.StartAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task ListedAllocation_HasTheResourcesAndNetworkStatusOfItsOriginal()
    {
        await AddNodeAsync(_server);
        await RunAsync(_server, "web", "service", """ "Networks": [{"DynamicPorts": [{"Label": "http"}]}],""");
        var list = await _server.SendOkAsync("GET", "/v1/allocations?resources=true");
        var path = $"/v1/allocation/{list[0].GetProperty("ID")}";
        var original = await _server.SendOkAsync("GET", path);
        var node = await _server.ReadNodeAsync();

        await _server.SendOkAsync("PUT", State, $$"""{"Nodes": [{{node}}], "Job": {{original.GetProperty("Job")}}, "Allocs": {{list}}}""");

        var copy = await _server.SendOkAsync("GET", path);
        Assert.All(
            ["Resources", "TaskResources", "SharedResources", "NetworkStatus"],
            (string member) => Assert.Equal(original.GetProperty(member).GetRawText(), copy.GetProperty(member).GetRawText()));
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"Tasks": {"t": {"Devices": [{}], "Cpu": {"CpuShares": 9223372036854775807}}, "u": {"Cpu": {"CpuShares": 1}}}}""")]
    public async Task OddResources_Load(string resources)
    {
        await LoadAsync(job: $$""" "Allocs": [{"NodeID": "{{NodeId}}", "AllocatedResources": {{resources}} }],""");

        Assert.True((await _server.SendOkAsync("GET", $"/v1/node/{NodeId}/allocations"))[0].TryGetProperty("Resources", out _));
    }

    [Theory]
    [InlineData("null", true)]
    [InlineData("""{"os.name": "debian"}""", true)]
    [InlineData("""{"own": "1"}""", false)]
    public async Task ListedNode_GetsTheGeneratedAttributes(string sent, bool isGenerated)
    {
        await LoadAsync(node: $$""" "Version": "1.10.5", "Attributes": {{sent}},""");

        var attributes = (await _server.ReadNodeAsync()).GetProperty("Attributes");
        Assert.Equal("1.10.5", attributes.GetProperty("nomad.version").GetString());
        Assert.Equal(isGenerated, attributes.TryGetProperty("kernel.name", out _));
    }

    [Fact]
    public async Task ComposeSample_RunsAJobWithAService()
    {
        var seed = await File.ReadAllTextAsync(Repository.PathOf("samples", "compose", "seeds", "fleet.json"));
        await _server.SendOkAsync("PUT", State, seed);

        await RunAsync(_server, "web", "service", """ "Services": [{"Name": "web", "Provider": "nomad"}],""");

        Assert.Single(await RunningAsync(_server, "web"));
    }

    [Theory]
    [InlineData(""" "DrainStrategy": {"Deadline": "5m"},""", 0)]
    [InlineData(""" "DrainStrategy": {"Deadline": "5m", "StartedAt": "2026-01-01T00:00:00Z"},""", 0)]
    [InlineData(""" "Drain": true,""", 1)]
    public async Task Drain_WaitsForItsDeadline_AndKeepsTheSentEvents(string drain, int runningAfterwards)
    {
        await LoadAsync(node: drain + """ "Events": [{"Message": "disk full"}],""", job: OneAlloc);
        await AdvanceAsync(_server, "4m");

        var node = await _server.ReadNodeAsync();
        Assert.Equal("ineligible", node.GetProperty("SchedulingEligibility").GetString());
        Assert.Equal("draining", node.GetProperty("LastDrain").GetProperty("Status").GetString());
        Assert.Equal("2026-01-01T00:00:00Z", node.GetProperty("DrainStrategy").GetProperty("StartedAt").GetString());
        Assert.Equal("disk full", node.GetProperty("Events")[0].GetProperty("Message").GetString());
        await AdvanceAsync(_server, "2m");
        Assert.Equal(runningAfterwards, (await RunningAsync(_server, "chore")).Count);
    }

    [Fact]
    public async Task DrainOfARegisteredNode_CompletesOnce()
    {
        await AddNodeAsync(_server, members: """ "DrainStrategy": {"Deadline": "1h"},""");
        await AdvanceAsync(_server, "1m");

        Assert.Equal(
            ["Node registered", "Node drain strategy set", "Node drain complete"],
            (await _server.ReadNodeAsync()).GetProperty("Events").EnumerateArray().Select(one => one.GetProperty("Message").ToString()));
    }

    [Theory]
    [InlineData(OneAlloc, 1, false)]
    [InlineData(OneAlloc + """ "Evaluate": true,""", 2, false)]
    [InlineData(OneAlloc + """ "Evaluate": "yes",""", 1, true)]
    [InlineData(""" "Evaluate": false,""", 0, false)]
    public async Task Evaluate_DecidesWhetherAJobIsPlaced(string members, int running, bool warns)
    {
        var response = await LoadAsync(job: members);
        await AdvanceAsync(_server, "1m");

        Assert.Equal((running, warns), ((await RunningAsync(_server, "chore")).Count, response.TryGetProperty("Warnings", out _)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SavedAllocations_BringTheirNewestJob_EvenIfItHasLostAGroup(bool isSeed)
    {
        await AddNodeAsync(_server);
        var allocs = $"[{Saved("old", version: 1)}, {Saved("new", version: 3)}, {Saved("middle", version: 2)}]";
        var seed = $$"""{"Nodes": [{{await _server.ReadNodeAsync()}}], "Allocs": {{allocs}}}""";

        await _server.SendOkAsync("PUT", isSeed ? State : "/_emulator/allocations", isSeed ? seed : allocs);

        var backup = (await _server.SendOkAsync("GET", State)).GetRawText();
        await _server.SendOkAsync("PUT", State, backup);
        Assert.Equal(backup, (await _server.SendOkAsync("GET", State)).GetRawText());
        await _server.SendOkAsync("PUT", "/v1/job/web/evaluate", """{"JobID": "web"}""");
        await AdvanceAsync(_server, "1m");
        Assert.Equal("new", Assert.Single(await RunningAsync(_server, "web")).GetProperty("TaskGroup").GetString());

        static string Saved(string group, int version) => $$"""
            {"NodeID": "{{NodeId}}", "JobID": "web", "TaskGroup": "{{group}}", "ClientStatus": "running", "ModifyIndex": 9,
             "Job": {"ID": "web", "Version": {{version}}, "TaskGroups": [{"Name": "{{group}}", {{Tasks}} }]} }
            """;
    }

    [Theory]
    [InlineData("""{"SchedulerAlgorithm": "sprad"}""", "SchedulerConfiguration.SchedulerAlgorithm: ")]
    [InlineData("""{"NodeLimitForFeasibilityChecks": -1}""", "SchedulerConfiguration.NodeLimitForFeasibilityChecks: ")]
    public async Task SchedulerConfiguration_IsValidated(string sent, string error)
    {
        var errors = await _server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", State, $$"""{"SchedulerConfiguration": {{sent}} }""");

        Assert.StartsWith(error, Assert.Single(errors));
    }

    private Task<JsonElement> LoadAsync(string node = "", string job = "") => _server.SendOkAsync("PUT", State, $$"""
        {"Fill": true, "Nodes": [{ {{node}} "ID": "{{NodeId}}", "Status": "ready"}],
         "Jobs": [{ {{job}} "ID": "chore", "Type": "batch", "TaskGroups": [{"Name": "g", "Count": 2, {{Tasks}} }]}]}
        """);
}
