using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>An agent changes its metadata, starts again and loses contact.</summary>
public sealed class AgentLifeTests : IAsyncLifetime
{
    private const string Agent = $"/_emulator/node/{TestServer.NodeId}";
    private const string Metadata = $"/v1/client/metadata?node_id={TestServer.NodeId}";
    private const string Tagged = """ "Constraints": [{"LTarget": "${meta.ingress}", "Operand": "=", "RTarget": "yes"}] """;

    private TestServer _server = new(Manual);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("2.0", "false")]
    [InlineData("2.0", "true")]
    [InlineData("1.9", "true")]
    public async Task SystemJob_FollowsATag_AndStaysWithoutItUntilItIsUpdated(string version, string realistic)
    {
        await ResetAsync($$"""{"NomadVersion": "{{version}}", "Realistic": {{realistic}}}""");
        await StartAgentAsync();
        await RunAsync("proxy", Tagged);
        Assert.Equal("", await RunningAsync());

        await ApplyAsync("""{"ingress": "yes"}""");
        Assert.Equal("proxy", await RunningAsync());
        await ApplyAsync("""{"ingress": null}""");
        Assert.Equal("proxy", await RunningAsync());

        await RunAsync("proxy", Tagged + """, "Meta": {"v": "2"}""");
        Assert.Equal("", await RunningAsync());
    }

    [Fact]
    public async Task UnchangedMetadata_IsWritten_WithoutEvaluations()
    {
        await StartAgentAsync(""", "Meta": {"a": "1"}""");
        await RunAsync("proxy", Tagged);
        await RunningAsync();
        var before = (await _server.ReadNodeAsync()).GetProperty("ModifyIndex").GetInt32();

        await ApplyAsync("""{"a": "1"}""");
        await AdvanceAsync("7s");

        Assert.True((await _server.ReadNodeAsync()).GetProperty("ModifyIndex").GetInt32() > before);
        Assert.Equal(1, (await _server.SendOkAsync("GET", "/v1/evaluations")).GetArrayLength());
    }

    [Theory]
    [InlineData("false")]
    [InlineData("true")]
    public async Task Restart_ReplacesStaticMetadata_AndKeepsTheDynamic(string realistic)
    {
        await ResetAsync($$"""{"Realistic": {{realistic}}}""");
        await StartAgentAsync(""", "Meta": {"rack": "r1", "gone": "g", "old": "o"}""");
        await ApplyAsync("""{"rack": "dyn", "gone": null}""");

        await StartAgentAsync(""", "Meta": {"rack": "r2", "new": "n"}""");

        Assert.Equal("new=n rack=dyn", await NodeMetaAfterAsync("0s"));
        Assert.Equal(("new=n rack=r2", "rack=dyn"), (await LayerAsync("Static"), await LayerAsync("Dynamic")));
        await ApplyAsync("""{"more": "m"}""");
        Assert.Equal("more=m new=n rack=dyn", await NodeMetaAfterAsync("7s"));
    }

    [Theory]
    [InlineData(""" "NodePool": "green" """, """ "NodePool": "green" """)]
    [InlineData(""" "Datacenter": "dc2" """, """ "Datacenters": ["dc2"] """)]
    [InlineData(""" "NodeClass": "y" """, """ "Constraints": [{"LTarget": "${node.class}", "Operand": "=", "RTarget": "y"}] """)]
    public async Task Restart_GetsTheJobsThatFit(string node, string job)
    {
        await _server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "green"}""");
        await StartAgentAsync();
        await RunAsync("proxy", job);
        await RunAsync("web", job, "service");
        Assert.Equal("", await RunningAsync());

        await StartAgentAsync("," + node);

        Assert.Equal("proxy web", await RunningAsync());
    }

    [Theory]
    [InlineData("auto")]
    [InlineData("manual")]
    public async Task Changes_ReachTheClientAtOnce_AndTheNodeTogetherAfterTheDelay(string simulation)
    {
        await ResetAsync($$"""{"Realistic": true, "Simulation": "{{simulation}}"}""");
        await StartAgentAsync();

        await ApplyAsync("""{"a": "1"}""");
        Assert.Equal(("a=1", ""), (await LayerAsync("Meta"), await NodeMetaAfterAsync("3s")));
        await ApplyAsync("""{"b": "2"}""");

        Assert.Equal("", await NodeMetaAfterAsync("3999ms"));
        Assert.Equal("a=1 b=2", await NodeMetaAfterAsync("1ms"));
        await ApplyAsync("""{"a": null, "b": null}""");
        Assert.Equal("a=1 b=2", await NodeMetaAfterAsync("6s"));
        Assert.Equal("", await NodeMetaAfterAsync("1s"));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 30)]
    [InlineData(false, 30)]
    public async Task StatedDelay_TakesPrecedence(bool realistic, int seconds)
    {
        await UseAsync(settings => Manual(settings) with
        {
            Simulation = new SimulationSettings { Realistic = realistic, MetaDelay = TimeSpan.FromSeconds(seconds) },
        });
        await StartAgentAsync();

        await ApplyAsync("""{"a": "1"}""");

        Assert.Equal(seconds == 0 ? "a=1" : "", await NodeMetaAfterAsync("0s"));
        Assert.Equal(seconds == 0 ? "a=1" : "", await NodeMetaAfterAsync("29s"));
        Assert.Equal("a=1", await NodeMetaAfterAsync("1s"));
    }

    [Theory]
    [InlineData("silence", """{"Silent": true}""", """{"Silent": false}""")]
    [InlineData("condition", """{"NoQuorum": true}""", "{}")]
    public async Task WaitingChange_NeedsContactWithALeader(string call, string begin, string end)
    {
        var path = call == "silence" ? $"{Agent}/{call}" : $"/_emulator/{call}";
        await BeginChangeAsync();
        await _server.SendOkAsync("PUT", path, begin);
        Assert.Equal("", await NodeMetaAfterAsync("10s"));

        await _server.SendOkAsync("PUT", path, end);

        Assert.Equal("a=1", await NodeMetaAfterAsync("10s"));
    }

    [Theory]
    [InlineData("manual")]
    [InlineData("real")]
    public async Task WaitingChange_IsRestored_WithTheTimeThatWasLeft(string clock)
    {
        await UseAsync(settings => settings, new FakeTimeProvider(TestTime.Start));
        await BeginChangeAsync(clock);
        await NodeMetaAfterAsync("4s");
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
        await NodeMetaAfterAsync("1h");

        await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore");

        Assert.Equal(("a=1", ""), (await LayerAsync("Meta"), await NodeMetaAfterAsync("2s")));
        Assert.Equal("a=1", await NodeMetaAfterAsync("1s"));
    }

    [Fact]
    public async Task WaitingChange_SurvivesARestartOfTheServer()
    {
        using var directory = new StorageDirectory();
        await UseAsync(settings => Manual(settings) with { Data = new DataSettings { Directory = directory.Path } });
        await BeginChangeAsync();

        await _server.RestartAsync();

        Assert.Equal(("a=1", ""), (await LayerAsync("Meta"), await NodeMetaAfterAsync("6s")));
        Assert.Equal("a=1", await NodeMetaAfterAsync("1s"));
        await UseAsync(Manual);
    }

    [Theory]
    [InlineData("POST", "/_emulator/reset")]
    [InlineData("DELETE", Agent)]
    public async Task WaitingChange_EndsWithItsAgent(string method, string path)
    {
        await BeginChangeAsync();

        await _server.SendOkAsync(method, path);

        await StartAgentAsync();
        Assert.Equal(("", ""), (await LayerAsync("Meta"), await NodeMetaAfterAsync("1m")));
    }

    [Fact]
    public async Task WaitingChange_JoinsAgainWithAPurgedNode()
    {
        await BeginChangeAsync();

        await _server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/purge");

        Assert.Equal("a=1", await NodeMetaAfterAsync("1m"));
        Assert.Equal("a=1", await LayerAsync("Dynamic"));
    }

    [Theory]
    [InlineData("GET", "stats")]
    [InlineData("GET", "metadata")]
    [InlineData("POST", "metadata")]
    public async Task SilentNode_HasAPath_UntilItIsDisconnected(string method, string endpoint)
    {
        var (path, body) = ($"/v1/client/{endpoint}?node_id={TestServer.NodeId}", method == "GET" ? null : """{"Meta": {"a": "1"}}""");
        await StartAgentAsync();
        await RunAsync("web", """ "Priority": 50 """, "service", """, "Disconnect": {"LostAfter": 3600000000000}""");
        await RunningAsync();
        await _server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": true}""");
        await _server.SendOkAsync(method, path, body);

        await AdvanceAsync("1m");

        var agent = await _server.SendOkAsync("GET", Agent);
        Assert.Equal(("disconnected", true), (agent.GetProperty("Status").GetString(), agent.GetProperty("Reachable").GetBoolean()));
        using var request = new HttpRequestMessage(new HttpMethod(method), path) { Content = new StringContent(body ?? "") };
        using var response = await _server.Client.SendAsync(request);
        Assert.Equal((HttpStatusCode.NotFound, "No path to node"), (response.StatusCode, await response.Content.ReadAsStringAsync()));
        await _server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": false}""");
        await AdvanceAsync("1m");
        await _server.SendOkAsync(method, path, body);
    }

    private static ServerSettings Manual(ServerSettings settings) =>
        settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } };

    private static string Pairs(JsonElement map) =>
        string.Join(' ', map.EnumerateObject().Select(pair => $"{pair.Name}={pair.Value}").Order(StringComparer.Ordinal));

    private async Task UseAsync(Func<ServerSettings, ServerSettings> adjust, TimeProvider? time = null)
    {
        await _server.DisposeAsync();
        _server = await TestServer.StartAsync(adjust, time: time);
    }

    private async Task BeginChangeAsync(string clock = "manual")
    {
        await ResetAsync("""{"Realistic": true}""");
        await _server.SendOkAsync("PUT", "/_emulator/clock", $$"""{"Mode": "{{clock}}"}""");
        await StartAgentAsync();
        await ApplyAsync("""{"a": "1"}""");
    }

    private Task<JsonElement> ResetAsync(string options) => _server.SendOkAsync("POST", "/_emulator/reset", options);

    private Task<JsonElement> StartAgentAsync(string more = "") => _server.SendOkAsync(
        "PUT", "/_emulator/nodes", $$"""{"Fill": true, "Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"{{more}} }]}""");

    private Task<JsonElement> ApplyAsync(string meta) => _server.SendOkAsync("POST", Metadata, $$"""{"Meta": {{meta}} }""");

    private Task<JsonElement> AdvanceAsync(string time) =>
        _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");

    private Task<JsonElement> RunAsync(string id, string members, string type = "system", string group = "") =>
        _server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "{{id}}", "Type": "{{type}}", {{members}},
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]{{group}} }]} }
            """);

    private async Task<string> LayerAsync(string layer) => Pairs((await _server.SendOkAsync("GET", Metadata)).GetProperty(layer));

    private async Task<string> NodeMetaAfterAsync(string time)
    {
        await AdvanceAsync(time);
        return Pairs((await _server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}?stale")).GetProperty("Meta"));
    }

    /// <summary>Lets a minute pass, and returns the jobs of the running allocations.</summary>
    private async Task<string> RunningAsync()
    {
        await AdvanceAsync("1m");
        var running = (await _server.SendOkAsync("GET", "/v1/allocations")).EnumerateArray()
            .Where(alloc => alloc.GetProperty("ClientStatus").GetString() == "running");
        return string.Join(' ', running.Select(alloc => alloc.GetProperty("JobID").GetString()).Order(StringComparer.Ordinal));
    }
}
