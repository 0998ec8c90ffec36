using NomadNodes.Testing.Tests.Support;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A clock run waits for the requests of the service to other servers.</summary>
public sealed class HttpCallTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task SlowRequest_KeepsTheClock(bool hasTls)
    {
        await using var rig = await CallRig.StartAsync(o => o.MutualTls = hasTls);
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(CallRig.Slow), hasTls);

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(cloud.CallAsync));
        Assert.Empty(rig.ReachedLimits);
    }

    [Fact]
    public async Task ManyShortRequests_KeepTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(TimeSpan.FromMilliseconds(20)));

        var passed = await rig.RunCallAsync(async stop =>
        {
            for (var page = 0; page < 20; page++)
            {
                await cloud.CallAsync(stop);
            }
        });

        Assert.Equal(TimeSpan.Zero, passed);
    }

    [Fact]
    [Trait("Level", "Landing")]
    public async Task RequestToAnotherProcess_KeepsTheClock()
    {
        using var process = await ServerProcess.StartAsync();
        await using var rig = await CallRig.StartAsync();
        using var http = new HttpClient { BaseAddress = process.Address };
        // The first such request compiles the other process's code for it.
        await http.GetStringAsync("/v1/nodes?index=1000&wait=1ms");

        var passed = await rig.RunCallAsync(stop => http.GetStringAsync("/v1/nodes?index=1000&wait=300ms", stop));

        Assert.Equal(TimeSpan.Zero, passed);
    }

    [Fact]
    public async Task Timeout_Fires_IfTheRequestOutlastsItInRealTime()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(MockCloud.HangAsync);

        Assert.Equal(CallRig.Slow, await rig.RunCallAsync(cloud.CallAsync, deadline: CallRig.Slow));
        Assert.Empty(rig.ReachedLimits);
    }

    [Fact]
    public async Task Timeout_OfEachRequest_CountsFromThatRequest()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(CallRig.Slow));

        var passed = await rig.RunCallAsync(async _ =>
        {
            for (var call = 0; call < 3; call++)
            {
                using var timeout = new CancellationTokenSource(2.5 * CallRig.Slow, rig.Nomad.Clock.Provider);
                await cloud.CallAsync(timeout.Token);
            }
        });

        Assert.Equal(TimeSpan.Zero, passed);
    }

    [Fact]
    public async Task RunThatEndsAtATick_WaitsForItsRequest_AlsoBesideAHeartbeat()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(CallRig.Slow));
        var (time, tick) = (rig.Nomad.Clock.Provider, TimeSpan.FromSeconds(1));
        await using var heartbeat = time.CreateTimer(_ => { }, state: null, tick, CallRig.Slow / 4);
        var round = Task.Run(async () =>
        {
            await Task.Delay(tick, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            await cloud.CallAsync();
        });

        await rig.Nomad.Clock.RunForAsync(tick);

        Assert.True(round.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task FailedRequest_Ends()
    {
        await using var rig = await CallRig.StartAsync();
        using var closed = new ClosedPort();
        using var http = new HttpClient();

        await rig.RunCallAsync(stop => Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(closed.Address, stop)));

        Assert.False(rig.Nomad.Link.Clock.Calls.KeepTheClock);
        Assert.NotEqual(0, rig.Nomad.Link.Clock.Calls.Changes);
    }

    [Fact]
    public async Task Stream_EndsWithItsHeaders()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(async context =>
        {
            await context.Response.Body.FlushAsync();
            await MockCloud.HangAsync(context);
        });

        Assert.Equal(CallRig.Deadline, await rig.RunCallAsync(cloud.CallAsync));
        Assert.Empty(rig.ReachedLimits);
    }

    [Fact]
    public async Task Advance_WaitsForNoRequest()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(MockCloud.HangAsync);
        var timer = Task.Delay(CallRig.Deadline, rig.Nomad.Clock.Provider);
        _ = cloud.CallAsync();
        await cloud.Called;

        await rig.Nomad.Clock.AdvanceAsync(CallRig.Deadline);

        Assert.True(timer.IsCompleted);
        Assert.True(rig.Nomad.Link.Clock.Calls.KeepTheClock);
    }

    [Fact]
    public async Task RequestsToTheCluster_AndOfHandles_AreNoCalls()
    {
        await using var rig = await CallRig.StartAsync();
        await using var other = await NomadServer.StartAsync();
        using var http = new HttpClient { BaseAddress = new UriBuilder(rig.Nomad.Address) { Host = "localhost" }.Uri };

        await rig.RunCallAsync(stop =>
            Task.WhenAll(http.GetStringAsync("/v1/nodes", stop), other.Nodes.ListAsync(cancellationToken: stop)));

        Assert.Equal(0, rig.Nomad.Link.Clock.Calls.Changes);
    }

    [Fact]
    public async Task TestsThatShareAConnection_WaitOnlyForTheirOwnRequests()
    {
        await using var first = await CallRig.StartAsync();
        await using var second = await CallRig.StartAsync();
        await using var idle = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(context =>
            (context.Request.Path == "/first" ? first : second).WorkAsync(CallRig.Slow / 2));
        using var shared = new HttpClient(new SocketsHttpHandler { MaxConnectionsPerServer = 1 });

        var passed = await Task.WhenAll(
            first.RunCallAsync(stop => shared.GetStringAsync(new Uri(cloud.Address, "/first"), stop)),
            second.RunCallAsync(stop => shared.GetStringAsync(cloud.Address, stop)),
            idle.RunCallAsync(stop => Task.Delay(Timeout.Infinite, stop)));

        Assert.Equal([TimeSpan.Zero, TimeSpan.Zero, CallRig.Deadline], passed);
        Assert.Equal([2, 2, 0], new[] { first, second, idle }.Select(rig => rig.Nomad.Link.Clock.Calls.Changes));
    }
}
