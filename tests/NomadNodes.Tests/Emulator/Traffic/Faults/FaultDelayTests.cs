using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Delays, in a real time that the test turns by hand.</summary>
public sealed class FaultDelayTests : IAsyncLifetime
{
    private readonly ManualTimeProvider _time = new();
    private readonly TestServer _server;

    public FaultDelayTests() => _server = new TestServer(settings => settings, _time);

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("Delay")]
    [InlineData("ResponseDelay")]
    public async Task Request_GetsItsResponse_WhenItsDelayIsOver(string member)
    {
        var response = await DelayedAsync($$"""{"{{member}}": "1h"}""");

        _time.Advance(TimeSpan.FromHours(1));

        Assert.Equal("[]", await response.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Request_GetsTheRulesResponse_WhenItsDelayIsOver()
    {
        var response = await DelayedAsync("""{"Delay": "1h", "Status": 200, "Text": "late"}""");

        _time.Advance(TimeSpan.FromHours(1));

        Assert.Equal("late", await response.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Delay_DoesNotFollowTheClustersClock()
    {
        var response = await DelayedAsync("""{"Delay": "1h"}""");

        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "2h"}""");

        Assert.False(response.IsCompleted);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Equal("[]", await response.WaitAsync(Timeouts.Long));
    }

    [Theory]
    [InlineData("DELETE", "/_emulator/faults")]
    [InlineData("DELETE", "/_emulator/faults/slow")]
    [InlineData("POST", "/_emulator/reset")]
    public async Task Request_GetsItsResponseAtOnce_IfTheRuleIsRemoved(string method, string path)
    {
        var response = await DelayedAsync("""{"Name": "slow", "Delay": "1h"}""");

        await _server.SendOkAsync(method, path);

        Assert.Equal("[]", await response.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Server_Stops_ThoughARequestIsDelayed()
    {
        var response = await DelayedAsync("""{"Delay": "1h"}""");

        await _server.App.DisposeAsync().AsTask().WaitAsync(Timeouts.Long);

        Assert.Equal("[]", await response.WaitAsync(Timeouts.Long));
    }

    [Fact]
    public async Task Request_IsOver_IfItsClientGoesAwayMeanwhile()
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Delay": "1h"}""");
        using var gone = new CancellationTokenSource();
        var response = _server.Client.GetAsync("/v1/nodes", gone.Token);
        await _server.SendOkAsync("GET", "/_emulator/requests/wait?pending=true");

        await gone.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => response);
        var over = (await _server.SendOkAsync("GET", "/_emulator/requests/wait?status=0")).GetProperty("Requests")[0];
        Assert.Equal("/v1/nodes", over.GetProperty("Path").GetString());
    }

    [Fact]
    public async Task EventStream_BeginsLate()
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/event/stream", "Delay": "1h"}""");
        await _server.RegisterAsync();
        var stream = RawStream.OpenAsync(_server.Port, "?index=1");
        await DelayHasBegunAsync();
        Assert.False(stream.IsCompleted);

        _time.Advance(TimeSpan.FromHours(1));

        using var open = await stream.WaitAsync(Timeouts.Long);
        Assert.Equal("HTTP/1.1 200 OK", open.Head[0]);
    }

    [Fact]
    public async Task RealDelay_IsWaitedFor()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/faults", """{"Delay": "50ms"}""");
        var started = TimeProvider.System.GetTimestamp();

        await server.SendOkAsync("GET", "/v1/nodes");

        // The system's timers are coarse, and may be some milliseconds early.
        Assert.True(TimeProvider.System.GetElapsedTime(started) >= TimeSpan.FromMilliseconds(40));
        var journal = await server.SendOkAsync("GET", "/_emulator/requests");
        Assert.Equal(1, journal.GetProperty("Requests").GetArrayLength());
    }

    private async Task<Task<string>> DelayedAsync(string rule)
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", rule);
        var response = _server.Client.GetStringAsync("/v1/nodes");
        await DelayHasBegunAsync();
        Assert.False(response.IsCompleted);
        return response;
    }

    private Task DelayHasBegunAsync() => Timeouts.WaitUntilAsync(() => _time.HasTimerIn(TimeSpan.FromHours(1)));
}
