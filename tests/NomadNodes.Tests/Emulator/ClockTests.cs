using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ClockTests : IAsyncLifetime
{
    private readonly TestServer _server = new(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = settings.Simulation with { Seed = 42 },
    });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Clock_IsShown()
    {
        const string start = """{"Mode":"manual","Scale":1,"Now":"2026-01-01T00:00:00+00:00",""";

        Assert.StartsWith(start, (await _server.SendOkAsync("GET", "/_emulator/clock")).GetRawText(), StringComparison.Ordinal);
        Assert.StartsWith(
            start,
            (await _server.SendOkAsync("GET", "/_emulator")).GetProperty("Clock").GetRawText(),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("POST", "/_emulator/clock/advance", """{"By": "0s"}""")]
    [InlineData("PUT", "/_emulator/clock", """{"Scale": 1}""")]
    public async Task Change_ComesAfterWrites_ThatNoRequestWaitsFor(string method, string path, string body)
    {
        // The clock must run. With a manual one, each response to a write waits for the queue anyway.
        var server = await TestServer.StartAsync();
        var writer = new TaskCompletionSource();
        try
        {
            var write = server.App.Cluster.Store.WriteAsync(transaction => writer.Task.Wait(Timeouts.Long) ? transaction.Put(1) : 0);
            var change = server.SendOkAsync(method, path, body);
            // The change has time to overtake the write.
            for (var i = 0; i < 50 && !change.IsCompleted; i++)
            {
                await server.SendOkAsync("GET", "/_emulator/clock");
            }

            writer.SetResult();

            Assert.Equal(await write, (await change).GetProperty("Index").GetUInt64());
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Fact]
    public async Task UnknownMember_IsRejected_WithThoseThatCanBeSent() =>
        Assert.Equal(
            ["Until: is not a known field. The fields are By, To."],
            await _server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", "/_emulator/clock/advance", """{"Until": "1s"}"""));

    [Fact]
    public async Task Advance_ToNext_ReachesTheNextDueTime()
    {
        var next = (await _server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Next").GetString();

        var advanced = await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"To": "next"}""");

        Assert.Equal(next, advanced.GetProperty("Now").GetString());
    }

    [Fact]
    public async Task Advance_MovesTheClock_AndWritesHaveItsTime()
    {
        var response = await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "90s"}""");
        await _server.RegisterAsync();

        Assert.Equal("""{"Index":7,"Mode":"manual","Scale":1,"Now":"2026-01-01T00:01:30+00:00"}""", response.GetRawText());
        var node = await _server.ReadNodeAsync();
        Assert.Equal("2026-01-01T00:01:30Z", node.GetProperty("Events")[0].GetProperty("Timestamp").GetString());
    }

    [Fact]
    public async Task IdleDrain_EndsWithoutAnAdvance()
    {
        await _server.RegisterAsync();

        await _server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");

        Assert.Equal("complete", (await _server.ReadNodeAsync()).GetProperty("LastDrain").GetProperty("Status").GetString());
    }

    [Fact]
    public async Task DrainDelay_EndsOnTheClock()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { DrainDelay = TimeSpan.FromMilliseconds(500) },
        });
        await server.RegisterAsync();
        await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");

        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "499ms"}""");
        Assert.True((await server.ReadNodeAsync()).GetProperty("Drain").GetBoolean());
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1ms"}""");
        Assert.False((await server.ReadNodeAsync()).GetProperty("Drain").GetBoolean());
    }

    [Fact]
    public async Task Change_SetsWhatItNames_AndAResetReturnsToTheSettings()
    {
        var moved = await _server.SendOkAsync("PUT", "/_emulator/clock", """{"Now": "2026-02-01T00:00:00Z"}""");
        var scaled = await _server.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "scaled", "Scale": 1000}""");
        await _server.SendOkAsync("POST", "/_emulator/reset");

        Assert.Equal(
            ("manual", "2026-02-01T00:00:00+00:00"),
            (moved.GetProperty("Mode").GetString(), moved.GetProperty("Now").GetString()));
        Assert.Equal(("scaled", 1000), (scaled.GetProperty("Mode").GetString(), scaled.GetProperty("Scale").GetInt32()));
        var reset = await _server.SendOkAsync("GET", "/_emulator/clock");
        Assert.Equal(
            ("manual", 1, "2026-01-01T00:00:00+00:00"),
            (reset.GetProperty("Mode").GetString(), reset.GetProperty("Scale").GetInt32(), reset.GetProperty("Now").GetString()));
    }

    [Theory]
    [InlineData("PUT", "", """{"Mode": "fast"}""", "Mode: 'fast' is not one of real, scaled, manual.")]
    [InlineData("PUT", "", """{"Scale": 0}""", "Scale: 0 is not between 0.001 and 1000000.")]
    [InlineData("PUT", "", """{"Now": "soon"}""", "Now: 'soon' is not a valid time. Write it as 2026-01-01T00:00:00Z.")]
    [InlineData(
        "PUT",
        "",
        """{"Now": "2025-12-31T23:59:59Z"}""",
        "Now: 2025-12-31T23:59:59Z is before the clock's current time, 2026-01-01T00:00:00Z. "
            + "Use a later time; only a reset turns the clock back.")]
    [InlineData(
        "PUT",
        "",
        """{"Now": "2999-01-01T00:00:00Z"}""",
        "The clock cannot be advanced that far: 87840h at once, and not beyond 2250-01-01T00:00:00Z.")]
    [InlineData(
        "POST",
        "/advance",
        """{"By": "2000000h"}""",
        "The clock cannot be advanced that far: 87840h at once, and not beyond 2250-01-01T00:00:00Z.")]
    [InlineData("POST", "/advance", """{"By": "-1s"}""", "By: '-1s' is negative. Use 0s or more.")]
    [InlineData("POST", "/advance", """{"By": "1d"}""", "By: '1d' is not a valid duration. Use 500ms, 90s or 1h30m.")]
    [InlineData("POST", "/advance", "", "By: is missing. Use 500ms, 90s or 1h30m.")]
    public async Task Clock_StaysAsItIs_IfTheRequestIsWrong(string method, string path, string body, string error)
    {
        Assert.Equal([error], await _server.ErrorsAsync(HttpStatusCode.BadRequest, method, "/_emulator/clock" + path, body));
        Assert.Equal("2026-01-01T00:00:00+00:00", (await _server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Now").GetString());
    }

    [Fact]
    public async Task History_IsTheSame_AfterAReset()
    {
        var histories = new List<string>();
        for (var round = 0; round < 2; round++)
        {
            await _server.SendOkAsync("POST", "/_emulator/reset");
            await _server.SendOkAsync("PUT", "/_emulator/nodes",
                """[{"Name": "a", "Status": "ready"}, {"Name": "b", "Status": "ready"}]""");
            var nodes = (await _server.SendOkAsync("GET", "/v1/nodes"))
                .EnumerateArray()
                .Select(node => node.GetProperty("ID").GetString())
                .ToList();
            foreach (var id in nodes)
            {
                await _server.SendOkAsync("PUT", $"/_emulator/node/{id}/silence", """{"Silent": true}""");
            }

            await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1h"}""");
            histories.Add((await _server.SendOkAsync("GET", "/_emulator/state")).GetRawText());
        }

        Assert.Equal(histories[0], histories[1]);
        Assert.Equal(
            2,
            JsonElement.Parse(histories[0])
                .GetProperty("Nodes")
                .EnumerateArray()
                .Count(node => node.GetProperty("Status").GetString() == "down"));
    }
}
