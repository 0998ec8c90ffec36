using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>
/// With a seed and a manual clock, the same calls return the same bytes after a start, a reset and the restore of a snapshot.
/// </summary>
public sealed class DeterminismTests : IAsyncLifetime
{
    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await StartAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Reset_GivesTheHistoryOfAStart()
    {
        var first = await LiveAsync(_server);
        await _server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(first, await LiveAsync(_server));
    }

    [Fact]
    public async Task AnotherServer_GivesTheSameHistory()
    {
        var other = await StartAsync();

        Assert.Equal(await LiveAsync(_server), await LiveAsync(other));
        await other.DisposeAsync();
    }

    [Fact]
    public async Task Restore_GivesTheHistoryOfTheTimeBefore()
    {
        await _server.SendOkAsync("PUT", "/_emulator/nodes", """{"Nodes": [{"Name": "early", "Status": "ready"}], "Fill": true}""");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/before");
        await _server.SendOkAsync("POST", "/_emulator/snapshots/before/restore");
        var first = await LiveAsync(_server);

        await _server.SendOkAsync("POST", "/_emulator/snapshots/before/restore");

        Assert.Equal("2026-01-01T00:01:00+00:00", await NowAsync(_server));
        Assert.Equal(first, await LiveAsync(_server));
    }

    [Fact]
    public async Task Restore_TurnsTheClockBack_IfItStandsStill()
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/before");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1h"}""");

        await _server.SendOkAsync("POST", "/_emulator/snapshots/before/restore");

        Assert.Equal("2026-01-01T00:00:00+00:00", await NowAsync(_server));
    }

    [Fact]
    public async Task Restore_KeepsSilenceCounting_FromWhenItBegan()
    {
        await _server.RegisterAsync(more: ", \"Status\": \"ready\"");
        await _server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": true}""");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "15s"}""");
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/silent");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "20s"}""");
        var then = (await _server.ReadNodeAsync()).GetRawText();

        await _server.SendOkAsync("POST", "/_emulator/snapshots/silent/restore");
        var restored = (await _server.ReadNodeAsync()).GetProperty("Status").GetString();
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "20s"}""");

        Assert.Equal("ready", restored);
        Assert.Equal(then, (await _server.ReadNodeAsync()).GetRawText());
    }

    private static Task<TestServer> StartAsync() => TestServer.StartAsync(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { Seed = 7, Jitter = 0.5 },
    });

    /// <summary>Returns the whole state after nodes, a job, a drain and a day, without the server's identity.</summary>
    private static async Task<string> LiveAsync(TestServer server)
    {
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 3}""");
        var node =
            (await server.SendOkAsync("PUT", "/_emulator/nodes", """{"Nodes": [{"Name": "late", "Status": "ready"}], "Fill": true}"""))
            .GetProperty("Nodes")[0]
            .GetProperty("ID")
            .GetString();
        await server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 4, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        await server.SendOkAsync("PUT", $"/v1/node/{node}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        await server.SendOkAsync("PUT", $"/_emulator/node/{node}/silence", """{"Silent": true}""");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "2h"}""");
        var state = (await server.SendAsync("GET", "/_emulator/state?secrets=true")).Text;
        return state.Replace(
            (await server.SendOkAsync("GET", "/_emulator/state?secrets=true")).GetProperty("Identity").GetRawText(),
            "",
            StringComparison.Ordinal);
    }

    private static async Task<string?> NowAsync(TestServer server) =>
        (await server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Now").GetString();
}
