using System.Text.Json;
using NomadNodes.Emulator.Faults;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>With virtual waits, the delay of a fault rule follows the cluster's clock.</summary>
public sealed class DelayOnClockTests : IAsyncLifetime
{
    private const string Eligibility = $"/v1/node/{TroubledServer.Node}/eligibility";

    private static readonly DateTimeOffset Midnight = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("")]
    [InlineData(""", "AfterWrite": true, "Status": 500""")]
    public async Task Write_TakesEffect_AtTheEndOfItsDelay_HoweverFarTheAdvanceGoes(string more)
    {
        var reply = await DelayAsync("POST", Eligibility, TroubledServer.Ineligible, more);

        await _server.AdvanceAsync(7200);

        await reply.WaitAsync(Timeouts.Long);
        var changes = (await _server.Control.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").EnumerateArray();
        var change = changes.Single(one => one.GetProperty("Change").GetString() == "ineligible");
        Assert.Equal(Midnight.AddHours(1), change.GetProperty("Time").GetDateTimeOffset());
    }

    [Fact]
    public async Task DelayedRequest_CountsAsWaiting_AndItsEndIsAnEvent()
    {
        await _server.SetAsync("""{"NoQuorum": true}""");
        await _server.AdvanceAsync(60);
        var reply = await DelayAsync("GET", "/v1/nodes?stale");

        var step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "30s"}""");

        Assert.Equal((true, 1), (step.GetProperty("Waiting").GetBoolean(), step.GetProperty("Watchers").GetInt32()));
        while (step.GetProperty("Now").GetDateTimeOffset() < Midnight.AddMinutes(61))
        {
            Assert.False(reply.IsCompleted);
            step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "30s", "Pause": "0s"}""");
        }

        Assert.Equal(Midnight.AddMinutes(61), step.GetProperty("Now").GetDateTimeOffset());
        Assert.Equal(200, (await reply.WaitAsync(Timeouts.Long)).Status);
    }

    [Fact]
    public async Task BlockingQuery_BeginsItsWait_AfterTheDelay()
    {
        var reply = await DelayAsync("GET", "/v1/nodes?index=1000&wait=60s");

        await _server.AdvanceAsync(3659);
        Assert.Single(await _server.JournalAsync("?pending=true"));

        await _server.AdvanceAsync(5);
        Assert.Equal(200, (await reply.WaitAsync(Timeouts.Long)).Status);
    }

    [Fact]
    public async Task Request_WaitsForALeader_AfterTheDelay()
    {
        var reply = await DelayAsync("POST", Eligibility, TroubledServer.Ineligible);
        await _server.SetAsync("""{"NoQuorum": true}""");

        await _server.AdvanceAsync(3604);
        await Timeouts.WaitUntilAsync(() => _server.Held == 1);
        await _server.AdvanceAsync(1);

        Assert.Equal("No cluster leader", (await reply.WaitAsync(Timeouts.Long)).Text);
    }

    [Theory]
    [InlineData("/v1/event/stream")]
    [InlineData("/v1/agent/monitor")]
    public async Task Stream_DoesNotKeepTheClockStill_AfterItsDelay(string path)
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Path": "{{path}}", "Delay": "1h"}""");
        using var connection = new RawHttp(_server.Port);
        connection.SendText($"GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n");
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 1);

        await _server.AdvanceAsync(7200).WaitAsync(Timeouts.Long);
    }

    [Theory]
    [InlineData("DELETE", "/_emulator/faults")]
    [InlineData("POST", "/_emulator/reset")]
    public async Task Delay_Ends_WithItsRule(string method, string path)
    {
        var reply = await DelayAsync("GET", "/v1/nodes");

        await _server.Control.SendOkAsync(method, path);

        Assert.Equal(0, _server.Control.Cluster.Get<DelayedRequests>().Count);
        Assert.Equal(200, (await reply.WaitAsync(Timeouts.Long)).Status);
    }

    [Fact]
    public async Task RealTime_Counts_OnlyWithoutSteps()
    {
        var real = new ManualTimeProvider();
        var server = new TestServer(
            settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual, Waits = ClockWaits.Virtual } }, real);
        await server.InitializeAsync();
        try
        {
            var withoutSteps = server.Cluster.Get<TimeWithoutSteps>();
            await LookAsync("10m");
            real.Advance(TimeSpan.FromMinutes(9));
            Assert.Equal(TimeSpan.Zero, withoutSteps.Elapsed);

            real.Advance(TimeSpan.FromMinutes(2));
            await LookAsync("10m");
            await LookAsync("0s");
            real.Advance(TimeSpan.FromMinutes(2));
            Assert.Equal(TimeSpan.FromMinutes(3), withoutSteps.Elapsed);
        }
        finally
        {
            await server.DisposeAsync();
        }

        Task<JsonElement> LookAsync(string nextWithin) =>
            server.SendOkAsync("POST", "/_emulator/clock/step", $$"""{"Timeout": "0s", "NextWithin": "{{nextWithin}}"}""");
    }

    /// <summary>Sends a request that a rule delays by an hour, and returns the task of its response.</summary>
    private async Task<Task<Reply>> DelayAsync(string method, string path, string? body = null, string more = "")
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", $$"""{"Delay": "1h", "Count": 1{{more}}}""");
        var reply = _server.SendAsync(method, path, body);
        await Timeouts.WaitUntilAsync(() => _server.Control.Cluster.Get<DelayedRequests>().Count == 1);
        return reply;
    }
}
