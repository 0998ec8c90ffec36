using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>With a manual clock, nothing that a request causes happens at a time that depends on the machine.</summary>
public sealed class ExactClockTests : IAsyncLifetime
{
    private const string Job = """
        {"Job": {"ID": "web", "Datacenters": ["*"], "TaskGroups": [{"Name": "g", "Count": 500,
          "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}, "Resources": {"CPU": 20, "MemoryMB": 10}}]}]}}
        """;

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task HeldWrites_RunInTheirOrder_AtTheEndOfTheElection()
    {
        await _server.SetAsync("""{"Follower": true}""");
        await _server.ElectAsync();
        await _server.AdvanceAsync(2);
        List<Task<Reply>> writes = [];
        foreach (var eligibility in Enumerable.Range(0, 8).Select(number => number % 2 == 0 ? "ineligible" : "eligible"))
        {
            var body = $$"""{"Eligibility": "{{eligibility}}"}""";
            writes.Add(await _server.BeginAsync("PUT", $"/v1/node/{TroubledServer.Node}/eligibility", body));
        }

        await _server.AdvanceAsync(3600);

        var changes = (await _server.Control.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").EnumerateArray()
            .Where(change => change.GetProperty("Change").GetString()!.EndsWith("eligible", StringComparison.Ordinal));
        Assert.Equal(Enumerable.Repeat(3.5, 8), changes.Select(change => SecondsOf(change.GetProperty("Time"))));
        var indexes = (await Task.WhenAll(writes)).Select(reply => reply.Index).ToList();
        Assert.Equal(indexes.Order(), indexes);
    }

    [Fact]
    public async Task HeldQuery_ThatGoesOnToWait_DoesNotStopTheAdvance()
    {
        await _server.SetAsync("""{"Follower": true}""");
        await _server.ElectAsync();
        await _server.AdvanceAsync(2);
        var watch = await _server.BeginAsync("GET", "/v1/nodes?index=1000&wait=5m");

        await _server.AdvanceAsync(60).WaitAsync(Timeouts.Long);

        Assert.False(watch.IsCompleted);
        await _server.AdvanceAsync(600);
        Assert.Equal(200, (await watch.WaitAsync(Timeouts.Long)).Status);
    }

    [Fact]
    public async Task Watcher_SeesTheChangeThatWokeIt_AndNoLaterOne()
    {
        await _server.Control.SendOkAsync("PUT", $"/_emulator/node/{TroubledServer.Node}/silence", """{"Silent": true}""");
        var watch = await _server.WatchAsync();

        // The garbage collector removes the node a day after it has gone down.
        await _server.AdvanceAsync(3 * 86_400);

        Assert.Equal("down", (await watch).NodeStatus);
        Assert.Equal("[]", (await _server.GetAsync("/v1/nodes")).Text);
    }

    [Fact]
    public async Task Write_WhoseConnectionIsDropped_HasItsConsequences()
    {
        await _server.Control.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 50}""");
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", """{"AfterWrite": true, "Drop": true, "Count": 1}""");
        using var connection = new RawHttp(_server.Port);

        connection.SendText($"PUT /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Length: {Job.Length}\r\n\r\n{Job}");
        await TroubledServer.AssertClosedAsync(connection);

        Assert.Equal(500, _server.Control.Cluster.Store.Current.Allocs.Count);
    }

    [Fact]
    public async Task Service_ThatAWriteWakes_FindsItsConsequences()
    {
        await _server.SetStatusAsync("down");
        await _server.Control.SendOkAsync("PUT", "/v1/jobs", Job);
        var watch = await _server.WatchAsync();

        var write = _server.Control.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 50}""");
        await watch;

        Assert.Equal(500, (await _server.GetAsync("/v1/job/web/allocations")).Json.GetArrayLength());
        await write;
    }

    [Theory]
    [InlineData("PUT", "/_emulator/condition", """{"NoQuorum": true, "Gradual": true}""", new[] { 0.7, 40, 60 })]
    [InlineData("POST", "/_emulator/election", null, new[] { 2, 3.5, 6.5, 40, 45 })]
    public async Task Phases_AreEventsOfTheClock(string method, string path, string? body, double[] expected)
    {
        await _server.Control.SendOkAsync(method, path, body);

        List<double> stops = [];
        while (stops is not [.., >= 61])
        {
            var clock = await _server.Control.SendOkAsync("POST", "/_emulator/clock/advance", """{"To": "next", "By": "61s"}""");
            stops.Add(SecondsOf(clock.GetProperty("Now")));
        }

        Assert.Empty(expected.Except(stops));
    }

    [Fact]
    public async Task Waits_CanBeChanged_UntilAReset()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/clock", """{"Waits": "real"}""");
        var real = await _server.WatchAsync();

        await _server.AdvanceAsync(600);

        Assert.False(real.IsCompleted);
        await _server.Control.SendOkAsync("POST", "/_emulator/reset");
        var clock = await _server.Control.SendOkAsync("GET", "/_emulator/clock");
        Assert.Equal(("virtual", "10m0s"), (clock.GetProperty("Waits").GetString(), clock.GetProperty("Elapsed").GetString()));
        await real;
    }

    private static double SecondsOf(JsonElement time) => time.GetDateTimeOffset().TimeOfDay.TotalSeconds;
}
