using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>With the provider, the delay of a fault rule and the timeout of the service are on one clock.</summary>
public sealed class DelayTests
{
    [Theory]
    [InlineData(600, 300, false, "timeout after 300 s")]
    [InlineData(600, 300, true, "timeout after 300 s")]
    [InlineData(200, 300, false, "response after 200 s")]
    [InlineData(200, 300, true, "response after 200 s")]
    public async Task Timeout_Fires_IfTheDelayIsLonger(int delay, int timeout, bool isAdvance, string expected)
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var call = await CallAsync(nomad, TimeSpan.FromSeconds(delay), TimeSpan.FromSeconds(timeout));

        await (isAdvance ? nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1)) : nomad.Clock.RunAsync(call));

        Assert.Equal(expected, await call);
    }

    [Fact]
    public async Task Delay_FollowsTheClock_OfItsOwnCluster()
    {
        await using var server = await NomadServer.StartAsync();
        await using var nomad = await server.Clusters.CreateAsync("second", o => o.Clock = ClockMode.Manual);
        var call = await CallAsync(nomad, TimeSpan.FromSeconds(200), TimeSpan.FromSeconds(300));

        await nomad.Clock.RunAsync(call);

        Assert.Equal("response after 200 s", await call);
    }

    [Fact]
    public async Task Delay_ThatIsShorterThanAPause_EndsOnTheClock_InARun()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var (time, delay) = (nomad.Clock.Provider, TimeSpan.FromMilliseconds(1));
        var start = time.GetUtcNow();
        using var http = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Delay = delay });

        await nomad.Clock.RunAsync(ReadLaterAsync());

        Assert.Equal(start.AddSeconds(1) + delay, time.GetUtcNow());

        async Task ReadLaterAsync()
        {
            await Task.Delay(TimeSpan.FromSeconds(1), time);
            await http.GetStringAsync("/v1/nodes");
        }
    }

    [Fact]
    public async Task Delay_EndsInRealTime_AfterARun()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, TimeSpan.FromHours(1)));
        await nomad.Clock.RunAsync(Task.Delay(TimeSpan.FromSeconds(1), nomad.Clock.Provider));

        var call = await CallAsync(nomad, TimeSpan.FromMilliseconds(20), TimeSpan.FromSeconds(1));

        Assert.Equal("response after 0 s", await call.WaitAsync(Timeouts.TooLong));
    }

    [Fact]
    public async Task Delay_FollowsARunningClock()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.ClockScale) = (ClockMode.Scaled, 3600));

        var call = await CallAsync(nomad, TimeSpan.FromMinutes(5), Timeout.InfiniteTimeSpan);

        Assert.StartsWith("response", await call.WaitAsync(Timeouts.TooLong));
    }

    /// <summary>Returns when the request has arrived. The result is the task of the call.</summary>
    private static async Task<Task<string>> CallAsync(NomadServer nomad, TimeSpan delay, TimeSpan timeout)
    {
        var time = nomad.Clock.Provider;
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Delay = delay });
        var call = ReadAsync();
        await nomad.Requests.WaitForAsync("GET", "/v1/nodes");
        return call;

        async Task<string> ReadAsync()
        {
            var start = time.GetTimestamp();
            using var http = nomad.CreateClient();
            using var limit = new CancellationTokenSource(timeout, time);
            var error = await Record.ExceptionAsync(() => http.GetStringAsync("/v1/nodes", limit.Token));
            return $"{(error is null ? "response" : "timeout")} after {(int)time.GetElapsedTime(start).TotalSeconds} s";
        }
    }

    private static void Manual(NomadServerOptions options) => options.Clock = ClockMode.Manual;
}
