namespace NomadNodes.Testing.Tests.Calls;

/// <summary>A call that only waits never hangs a test, and each later failure of that test names its server.</summary>
public sealed class WaitingCallTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task LongPoll_IsGivenUp_BeyondAShortPatience()
    {
        await using var rig = await CallRig.StartAsync(o => o.Patience = TimeSpan.FromSeconds(3));
        await using var cloud = await MockCloud.StartAsync(MockCloud.HangAsync);

        Assert.Equal(CallRig.Deadline, await rig.RunCallAsync(cloud.CallAsync));
        Assert.Equal([LineFor(cloud)], rig.ReachedLimits);
    }

    [Fact]
    public async Task LoopOfRequests_IsGivenUp()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(TimeSpan.FromMilliseconds(100)));

        var passed = await rig.RunCallAsync(async stop =>
        {
            while (true)
            {
                await cloud.CallAsync(stop);
            }
        });

        Assert.Equal(CallRig.Deadline, passed);
        Assert.Equal([LineFor(cloud)], rig.ReachedLimits);
    }

    // A service without a timer needs a second of silence, which each poll begins again.
    [Fact]
    public async Task PollsOfASilentService_AreGivenUp()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => Task.CompletedTask);
        using var stop = new CancellationTokenSource();
        _ = rig.Nomad.Clock.Provider;
        var polls = PollAsync();

        await rig.Nomad.Clock.RunForAsync(polls, Minute);
        await stop.CancelAsync();

        Assert.Equal([LineFor(cloud)], rig.ReachedLimits);

        async Task PollAsync()
        {
            while (true)
            {
                await cloud.CallAsync(stop.Token);
                await rig.WorkAsync(TimeSpan.FromMilliseconds(600));
            }
        }
    }

    [Fact]
    public async Task ProxyBeforeNomad_IsGivenUp()
    {
        await using var rig = await CallRig.StartAsync();
        using var nomad = rig.Nomad.CreateClient();
        await using var proxy = await MockCloud.StartAsync(async _ => await nomad.GetStringAsync("/v1/nodes?index=1000&wait=10s"));

        Assert.InRange((await rig.RunCallAsync(proxy.CallAsync)).TotalSeconds, 10, 11);
    }

    [Fact]
    public async Task FakeThatWaitsForTheCluster_IsGivenUp()
    {
        await using var rig = await CallRig.StartAsync();
        var boot = TimeSpan.FromSeconds(10);
        await using var cloud = await MockCloud.StartAsync(async _ =>
        {
            var node = await rig.Nomad.Nodes.AddAsync(n => n.ReadyAfter(boot));
            await rig.Nomad.Nodes.WaitForAsync(node.ID, n => n.Status == "ready");
        });

        Assert.Equal(boot, await rig.RunCallAsync(cloud.CallAsync));
    }

    [Fact]
    public async Task OtherServers_StillKeepTheClock()
    {
        await using var rig = await CallRig.StartAsync();
        await using var queue = await MockCloud.StartAsync(MockCloud.HangAsync);
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(CallRig.Slow));
        await rig.RunCallAsync(queue.CallAsync);

        Assert.Equal(TimeSpan.Zero, await rig.RunCallAsync(cloud.CallAsync));
        Assert.Equal([LineFor(queue)], rig.ReachedLimits);
    }

    [Fact]
    public async Task CallInAHold_UsesUpNoLimit()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(_ => rig.WorkAsync(6 * CallRig.Slow));

        var passed = await rig.RunCallAsync(async stop =>
        {
            using var hold = rig.Nomad.Clock.Hold();
            await cloud.CallAsync(stop);
        });

        Assert.Equal(TimeSpan.Zero, passed);
        Assert.Empty(rig.ReachedLimits);
    }

    [Fact]
    public async Task Failures_NameTheServer_UntilAReset()
    {
        await using var rig = await CallRig.StartAsync();
        await using var cloud = await MockCloud.StartAsync(MockCloud.HangAsync);
        var nomad = rig.Nomad;
        await rig.RunCallAsync(cloud.CallAsync);
        Func<Task>[] failures =
        [
            () => nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain"),
            () => nomad.Requests.WaitForAsync(new RequestFilter { Path = "/v1/jobs" }, timeout: TimeSpan.FromMilliseconds(1)),
            () => nomad.Clock.RunAsync(Task.Delay(2 * Minute, nomad.Clock.Provider), atMost: Minute),
            () => nomad.Clock.RunAsync(Task.FromException(new FormatException())),
        ];

        foreach (var fail in failures)
        {
            Assert.Contains(LineFor(cloud), (await Assert.ThrowsAnyAsync<Exception>(fail)).Message);
        }

        await nomad.State.ResetAsync();
        Assert.DoesNotContain(cloud.Name, (await Assert.ThrowsAsync<NomadAssertionException>(failures[0])).Message);
    }

    [Fact]
    [Trait("Level", "Landing")]
    public async Task Sweep_WaitsForALongPollOnlyInItsCleanRun_AndNamesIt()
    {
        await using var queue = await MockCloud.StartAsync(MockCloud.HangAsync);
        var runsThatWait = 0;

        var report = await SweepKit.FailAsync(TestAsync, o => o.Failures = ["error"]);

        Assert.Equal(1, runsThatWait);
        Assert.Contains(LineFor(queue), report.Message);

        async Task TestAsync(SweepRun run)
        {
            using var http = run.Nomad.CreateClient();
            run.StartService(async stop =>
            {
                _ = queue.CallAsync(stop);
                await Task.Delay(Minute, run.Nomad.Clock.Provider, stop);
                // The begin of a call is a change only if the clock waits for it.
                Interlocked.Add(ref runsThatWait, run.Nomad.Link.Clock.Calls.Changes);
                (await http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }, stop)).EnsureSuccessStatusCode();
            });
            await run.Nomad.Clock.RunAsync(run.Service);
        }
    }

    private static string LineFor(MockCloud server) =>
        $"The clock has stopped waiting for {server.Name}, whose calls have kept it for 5 s in a row. "
        + "If some of them are work and not a long poll, put those into Clock.Hold().";
}
