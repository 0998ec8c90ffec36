using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class BootTests : IAsyncLifetime
{
    private const string Agent = $"/_emulator/node/{TestServer.NodeId}";
    private const string Times = """, "JoinAfter": "90s", "ReadyAfter": "10s" """;

    private readonly TestServer _server = new(Manual);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("auto")]
    [InlineData("manual")]
    public async Task Node_IsAbsent_ThenInitializing_ThenReady(string simulation)
    {
        await _server.SendOkAsync("POST", "/_emulator/reset", $$"""{"Simulation": "{{simulation}}"}""");
        await _server.RegisterAsync(more: Times);

        Assert.Equal("", await AfterAsync("89999ms"));
        Assert.Equal("web initializing", await AfterAsync("1ms"));
        Assert.Equal("web initializing", await AfterAsync("9999ms"));
        Assert.Equal("web ready", await AfterAsync("1ms"));
        Assert.Equal(0, _server.Cluster.Get<NodeAgentStates>().Count);
    }

    [Fact]
    public async Task Nodes_HaveTheirOwnTimes_OrThoseOfTheRequest_AndJoinInOrder()
    {
        await _server.SendOkAsync("PUT", "/_emulator/nodes", """
            {"JoinAfter": "1m",
             "Nodes": [{"Name": "a"}, {"Name": "b", "joinafter": "0s", "ReadyAfter": "2m"}, {"Name": "c"}, {"Name": "d"}]}
            """);

        Assert.Equal("b initializing", await AfterAsync("0s"));
        Assert.Equal("b initializing, a ready, c ready, d ready", await AfterAsync("1m"));
        Assert.Equal("b ready, a ready, c ready, d ready", await AfterAsync("1m"));
    }

    [Fact]
    public async Task Agent_ShowsTheBoot()
    {
        var start = (await _server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Now").GetDateTimeOffset();
        Assert.False((await _server.RegisterAsync(more: Times)).TryGetProperty("Warnings", out _));

        var agent = await _server.SendOkAsync("GET", Agent);
        Assert.Equal("booting", agent.GetProperty("Status").GetString());
        Assert.Equal(start.AddSeconds(90), agent.GetProperty("JoinsAt").GetDateTimeOffset());
        Assert.Equal("default", agent.GetProperty("Node").GetProperty("NodePool").GetString());
        Assert.Equal("", agent.GetProperty("Node").GetProperty("SecretID").GetString());

        await AfterAsync("95s");
        agent = await _server.SendOkAsync("GET", Agent);
        Assert.Equal(start.AddSeconds(100), agent.GetProperty("ReadyAt").GetDateTimeOffset());
        Assert.False(agent.TryGetProperty("JoinsAt", out _));
    }

    [Fact]
    public async Task WaitingJob_IsPlaced_WhenTheNodeIsReady()
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await _server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": 1{{Times}}}""");

        await AfterAsync("99s");
        Assert.Equal(0, (await _server.SendOkAsync("GET", "/v1/allocations")).GetArrayLength());
        await AfterAsync("2s");
        Assert.Equal(1, (await _server.SendOkAsync("GET", "/v1/allocations")).GetArrayLength());
    }

    [Theory]
    [InlineData("DELETE", Agent, "0s", "")]
    [InlineData("DELETE", Agent, "95s", "")]
    [InlineData("PUT", Agent + "/terminate", "0s", "")]
    [InlineData("PUT", Agent + "/terminate", "95s", "web down")]
    [InlineData("PUT", Agent + "/terminate", "2m", "web down")]
    [InlineData("PUT", $"/v1/node/{TestServer.NodeId}/purge", "95s", "", false)]
    [InlineData("POST", "/_emulator/reset", "0s", "")]
    public async Task EndedMachine_DoesNotGoOn(string method, string path, string after, string nodes, bool isRealistic = true)
    {
        // A purge ends a machine only if purged nodes do not join again.
        await _server.SendOkAsync("POST", "/_emulator/reset", isRealistic ? null : """{"Realistic": false}""");
        await _server.RegisterAsync(more: Times);
        await AfterAsync(after);

        await _server.SendOkAsync(method, path);

        Assert.Equal(nodes, await AfterAsync("1h"));
        Assert.Equal(nodes.Length == 0 ? 0 : 1, _server.Cluster.Get<NodeAgentStates>().Count);
    }

    [Fact]
    public async Task SilentMachine_Joins_WhenItsSilenceEnds()
    {
        await _server.RegisterAsync(more: Times);
        await _server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": true}""");
        Assert.Equal("", await AfterAsync("1h"));

        await _server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": false}""");

        Assert.Equal("web initializing", await AfterAsync("9s"));
        Assert.Equal("web ready", await AfterAsync("1s"));
    }

    [Theory]
    [InlineData("initializing")]
    [InlineData("down")]
    public async Task ReportedStatus_IsRejectedBeforeTheJoin_AndStaysAfterIt(string status)
    {
        var body = $$"""{"Status": "{{status}}"}""";
        await _server.RegisterAsync(more: Times);
        var errors = await _server.ErrorsAsync(HttpStatusCode.Conflict, "PUT", Agent + "/status", body);
        Assert.StartsWith("The machine is booting", Assert.Single(errors), StringComparison.Ordinal);
        await AfterAsync("95s");

        await _server.SendOkAsync("PUT", Agent + "/status", body);

        Assert.Equal($"web {status}", await AfterAsync("1h"));
    }

    [Fact]
    public async Task Registration_WithoutTimes_JoinsAtOnce_WithTheSameSecret()
    {
        await _server.RegisterAsync(more: Times);

        var response = await _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Name": "early"}""");

        Assert.Equal(TestServer.NodeId, response.GetProperty("Nodes")[0].GetProperty("SecretID").GetString());
        Assert.Equal("early initializing", await AfterAsync("1h"));
    }

    [Fact]
    public async Task JoinedNode_CannotBoot_AndNoOtherMachineOfTheRequestDoes()
    {
        await _server.RegisterAsync();

        await _server.ErrorsAsync(
            HttpStatusCode.Conflict, "PUT", "/_emulator/nodes", $$"""{"Nodes": [{}, {"ID": "{{TestServer.NodeId}}"}]{{Times}}}""");

        Assert.Equal("web initializing", await AfterAsync("1h"));
    }

    [Theory]
    [InlineData("PUT", "nodes", """{"JoinAfter": 90}""", "JoinAfter: is not a duration")]
    [InlineData("PUT", "nodes", """{"Nodes": [{}], "ReadyAfter": "-1s"}""", "ReadyAfter: is not a duration")]
    [InlineData("PUT", "nodes", """[{}, {"JoinAfter": "8761h"}]""", "Nodes[1].JoinAfter: is not a duration")]
    [InlineData("PUT", "nodes", """[{"JoinAfter": "1s"}, 7]""", "Nodes[1]: has the wrong type")]
    [InlineData("PUT", "nodes", """{"Nodes": [{"Status": "down"}], "JoinAfter": "1s"}""", "Nodes[0].Status: a machine with JoinAfter")]
    [InlineData("POST", "nodes/scale", """{"Count": 1, "Template": {"JoinAfter": "soon"}}""", "Template.JoinAfter: is not a duration")]
    [InlineData("POST", "nodes/scale", """{"Count": 1, "JoinsAfter": "1s"}""", "JoinsAfter: is not a known field.")]
    public async Task WrongTime_IsRejected(string method, string path, string body, string error) => Assert.StartsWith(
        error,
        Assert.Single(await _server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"/_emulator/{path}", body)),
        StringComparison.Ordinal);

    [Fact]
    public async Task Fleet_CountsItsMachines_AndRemovesThem()
    {
        Assert.Equal((3, 0), await ScaleAsync($$"""{"Count": 3{{Times}}}"""));
        Assert.Equal((1, 0), await ScaleAsync("""{"Count": 4}"""));
        Assert.Equal((0, 2), await ScaleAsync("""{"Count": 2}"""));

        Assert.Equal("", await AfterAsync("1m"));
        Assert.Equal("fleet-00001 ready, fleet-00002 ready", await AfterAsync("1m"));
    }

    [Fact]
    public async Task LargeFleet_JoinsInTheOrderOfItsNumbers_AlsoAfterARestore()
    {
        await ScaleAsync("""{"Count": 600, "Template": {"JoinAfter": "1m"}}""");
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
        await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore");

        Assert.Equal(string.Join(", ", Enumerable.Range(1, 600).Select(number => $"fleet-{number:00000} ready")), await AfterAsync("1m"));
    }

    [Theory]
    [InlineData("manual")]
    [InlineData("real")]
    public async Task Restore_BringsBackTheTimeThatWasLeft(string clock)
    {
        await using var server = await TestServer.StartAsync(time: new FakeTimeProvider(TestTime.Start));
        await server.SendOkAsync("PUT", "/_emulator/clock", $$"""{"Mode": "{{clock}}"}""");
        await server.RegisterAsync(more: Times);
        await AfterAsync("1m", server);
        await server.SendOkAsync("PUT", "/_emulator/snapshots/a");
        await AfterAsync("1h", server);

        await server.SendOkAsync("POST", "/_emulator/snapshots/a/restore");

        Assert.Equal("", await AfterAsync("29s", server));
        Assert.Equal("web initializing", await AfterAsync("1s", server));
        Assert.Equal("web ready", await AfterAsync("10s", server));
    }

    [Fact]
    public async Task RestoreAsNomad_LetsTheMachineGoOn()
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
        await _server.RegisterAsync(more: Times);

        await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore", """{"AsNomad": true}""");

        Assert.Equal("web ready", await AfterAsync("100s"));
    }

    [Fact]
    public async Task SeededIds_AvoidThoseOfMachines_AfterARestore()
    {
        foreach (var name in "abc")
        {
            await _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Name": "{{name}}"{{Times}}}""");
            await _server.SendOkAsync("PUT", "/_emulator/snapshots/a");
            await _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore");
        }

        Assert.Equal("a ready, b ready, c ready", await AfterAsync("100s"));
    }

    [Fact]
    public async Task Restart_OfTheServer_DoesNotEndABoot()
    {
        using var directory = new StorageDirectory();
        await using var server = await TestServer.StartAsync(
            settings => Manual(settings) with { Data = new DataSettings { Directory = directory.Path } });
        await server.RegisterAsync(more: Times);

        await server.RestartAsync();
        Assert.Equal("web initializing", await AfterAsync("95s", server));
        await server.RestartAsync();

        Assert.Equal("web ready", await AfterAsync("5s", server));
    }

    [Fact]
    public async Task Machine_WaitsForALeader()
    {
        await _server.RegisterAsync(more: Times);
        await _server.SendOkAsync("PUT", "/_emulator/condition", """{"NoQuorum": true}""");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "10m"}""");
        Assert.Equal(0, _server.Cluster.Store.Current.Nodes.Count);

        await _server.SendOkAsync("PUT", "/_emulator/condition", "{}");

        Assert.Equal("web ready", await AfterAsync("1m"));
    }

    [Fact]
    public async Task Feed_HasTheMachines()
    {
        await ScaleAsync($$"""{"Count": 25{{Times}}}""");

        using var feed = new StreamReader(await _server.Client.GetStreamAsync("/_emulator/feed"));

        var booting = JsonElement.Parse((await feed.ReadLineAsync())!).GetProperty("Booting");
        Assert.Equal((25, 20), (booting.GetProperty("Count").GetInt32(), booting.GetProperty("Next").GetArrayLength()));
        Assert.Equal("fleet-00001", booting.GetProperty("Next")[0].GetProperty("Name").GetString());
    }

    private static ServerSettings Manual(ServerSettings settings) =>
        settings with { Clock = new ClockSettings { Mode = ClockMode.Manual }, Simulation = settings.Simulation with { Seed = 7 } };

    private async Task<(int Added, int Removed)> ScaleAsync(string body)
    {
        var change = await _server.SendOkAsync("POST", "/_emulator/nodes/scale", body);
        return (change.GetProperty("Added").GetInt32(), change.GetProperty("Removed").GetInt32());
    }

    /// <summary>Advances the clock, and returns the names and statuses of the nodes in the order in which they have joined.</summary>
    private async Task<string> AfterAsync(string time, TestServer? other = null)
    {
        var server = other ?? _server;
        await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");
        var nodes = (await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray()
            .OrderBy(node => node.GetProperty("CreateIndex").GetInt32());
        return string.Join(", ", nodes.Select(node => $"{node.GetProperty("Name")} {node.GetProperty("Status")}"));
    }
}
