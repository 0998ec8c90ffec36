using System.Diagnostics;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

public sealed class ClockProviderTests
{
    private static readonly DateTimeOffset Midnight = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);

    public static TheoryData<string> Advances => ["Advance", "AdvanceUntil", "Set", "RunFor", "RunUntil", "Run", "Jobs"];

    [Theory]
    [InlineData(Reach.InProcess, 35)]
    [InlineData(Reach.ByAddress, 70)]
    [InlineData(Reach.InProcess, 130)]
    public async Task Delay_EndsExactlyAtItsTime(Reach reach, int seconds)
    {
        await using var server = await Reached.StartAsync(reach, Manual);
        var (nomad, time) = (server.Nomad, server.Nomad.Clock.Provider);
        var node = await nomad.Nodes.AddAsync();
        using var http = nomad.CreateClient();

        await nomad.Clock.RunAsync(WorkAsync());

        var drain = (await nomad.History.GetAsync()).Changes.Single(change => change.Change == "drain-started");
        Assert.Equal(Midnight.AddSeconds(seconds), drain.Time);

        async Task WorkAsync()
        {
            await Task.Delay(TimeSpan.FromSeconds(seconds), time);
            await http.PostAsJsonAsync($"/v1/node/{node.ID}/drain", new { DrainSpec = new { Deadline = 3_600_000_000_000 } });
        }
    }

    [Theory]
    [MemberData(nameof(Advances))]
    public async Task EachMethodThatAdvances_StopsAtEachTimer(string method)
    {
        await using var nomad =
            await NomadServer.StartAsync(o => (o.Clock, o.StartDelay) = (ClockMode.Manual, TimeSpan.FromSeconds(100)));
        var (clock, time, span) = (nomad.Clock, nomad.Clock.Provider, TimeSpan.FromSeconds(100));
        await nomad.Nodes.AddAsync();
        List<(TimeSpan Own, TimeSpan Cluster)> ticks = [];
        var service = TickAsync();

        await (method switch
        {
            "Advance" => clock.AdvanceAsync(span),
            "AdvanceUntil" => clock.AdvanceUntilAsync(() => Task.FromResult(service.IsCompleted)),
            "Set" => clock.SetAsync(now: Midnight + span),
            "RunFor" => clock.RunForAsync(span),
            "RunUntil" => clock.RunUntilAsync(() => Task.FromResult(service.IsCompleted)),
            "Run" => clock.RunAsync(service),
            _ => nomad.Jobs.RunAsync("web", 1),
        });

        Assert.Equal([(Tick, Tick), (2 * Tick, 2 * Tick), (3 * Tick, 3 * Tick)], ticks);
        Assert.Equal((await clock.GetAsync()).Now, time.GetUtcNow());

        async Task TickAsync()
        {
            while (ticks.Count < 3)
            {
                await Task.Delay(Tick, time);
                ticks.Add((time.GetUtcNow() - Midnight, (await clock.GetAsync()).Now - Midnight));
            }
        }
    }

    [Fact]
    public async Task Timer_ThatIsDueLessThanAMillisecondAgo_FiresAtOnce()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        DateTimeOffset? fired = null;
        await using var timer = time.CreateTimer(_ => fired = time.GetUtcNow(), null, TimeSpan.FromMicroseconds(-500), TimeSpan.Zero);

        await nomad.Clock.AdvanceAsync(Tick);

        Assert.Equal(Midnight, fired);
    }

    [Fact]
    public async Task Timers_OfEveryKind_FireInOrder()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        var start = time.GetTimestamp();
        List<string> seen = [];
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(25), time);
        await using var registration = timeout.Token.Register(() => See("timeout"));
        await using var once = time.CreateTimer(_ => See("once"), null, TimeSpan.FromSeconds(25), Timeout.InfiniteTimeSpan);
        await using var repeated = time.CreateTimer(_ => See("repeated"), null, TimeSpan.FromSeconds(15), Tick);
        await using var moved = time.CreateTimer(_ => See("moved"), null, TimeSpan.FromSeconds(1), TimeSpan.Zero);
        var disposed = time.CreateTimer(_ => See("disposed"), null, TimeSpan.FromSeconds(1), Tick);
        using var periodic = new PeriodicTimer(TimeSpan.FromSeconds(20), time);
        _ = TickAsync();
        Assert.True(moved.Change(TimeSpan.FromMilliseconds(1500), TimeSpan.Zero));
        await disposed.DisposeAsync();

        await nomad.Clock.RunForAsync(TimeSpan.FromSeconds(45));

        Assert.Equal(
            ["moved 1500", "repeated 15000", "periodic 20000", "timeout 25000", "once 25000", "periodic 40000", "repeated 45000"], seen);
        Assert.False(disposed.Change(Tick, Tick));
        Assert.Throws<ArgumentOutOfRangeException>(() => moved.Change(TimeSpan.FromSeconds(-1), Tick));

        void See(string what) => seen.Add(FormattableString.Invariant($"{what} {time.GetElapsedTime(start).TotalMilliseconds}"));

        async Task TickAsync()
        {
            while (await periodic.WaitForNextTickAsync())
            {
                See("periodic");
            }
        }
    }

    [Fact]
    public async Task Timer_FiresAfterTheEventsOfItsTime_AndAWatcherSeesThatTime()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.MetaDelay) = (ClockMode.Manual, TimeSpan.FromSeconds(7)));
        var time = nomad.Clock.Provider;
        using var http = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Nodes.SetMetaAsync(node.ID, "role", "web");
        var (end, index) = ((await nomad.Clock.GetAsync()).Now.AddSeconds(7), (await nomad.Nodes.GetAsync(node.ID)).ModifyIndex);
        List<(string, DateTimeOffset)> seen = [];
        await using var timer = time.CreateTimer(_ => seen.Add(("timer", time.GetUtcNow())), null, end - Midnight, TimeSpan.Zero);
        var watcher = WatchAsync();
        await nomad.Requests.WaitForWatchersAsync("/v1/node/*");

        await nomad.Clock.RunForAsync(watcher, TimeSpan.FromSeconds(8));

        Assert.Equal([("watcher", end), ("timer", end)], seen);

        async Task WatchAsync()
        {
            await http.GetStringAsync($"/v1/node/{node.ID}?index={index}");
            seen.Add(("watcher", time.GetUtcNow()));
        }
    }

    [Fact]
    public async Task Timers_OfOneTime_FireAfterTheReactionToEachOther_UpToALimit()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        var adding = AddLaterAsync();
        var counting = CountLaterAsync();
        var crowd = Task.WhenAll(Enumerable.Range(0, 2000).Select(_ => Task.Delay(Tick, time)));

        await nomad.Clock.RunAsync(Task.WhenAll(adding, counting, crowd));

        Assert.Equal(3, await counting);

        async Task AddLaterAsync()
        {
            await Task.Delay(Tick, time);
            await nomad.Nodes.AddAsync();
            await nomad.Nodes.AddAsync(2);
        }

        async Task<int> CountLaterAsync()
        {
            await Task.Delay(Tick, time);
            return (await nomad.Nodes.ListAsync()).Count;
        }
    }

    [Fact]
    public async Task BlockingQuery_EndsBeforeTheTimeoutOfTheService()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        await nomad.State.ResetAsync();
        using var http = nomad.CreateClient();
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(90), time);

        await nomad.Clock.RunAsync(http.GetStringAsync("/v1/nodes?index=1000&wait=60s", timeout.Token));

        Assert.InRange((time.GetUtcNow() - Midnight).TotalSeconds, 60, 64);
    }

    [Fact]
    public async Task Computation_OfTheService_TakesNoTime()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;

        await nomad.Clock.RunAsync(Task.Run(WorkAsync), pause: TimeSpan.FromMilliseconds(10));

        async Task WorkAsync()
        {
            await Task.Delay(Tick, time);
            // The work leaves the callback of the timer, which would keep the clock still by itself.
            await Task.Yield();
            using var timeout = new CancellationTokenSource(Tick, time);
            for (var work = Stopwatch.StartNew(); work.ElapsedMilliseconds < 200;)
            {
                timeout.Token.ThrowIfCancellationRequested();
            }
        }
    }

    [Fact]
    public async Task Wait_OfAHandle_DoesNotKeepTheClockStill()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var node = await nomad.Nodes.AddAsync();
        await nomad.Nodes.SilenceAsync(node.ID);
        using var http = nomad.CreateClient();
        await using var timer = nomad.Clock.Provider.CreateTimer(state => _ = http.GetAsync("/v1/jobs"), null, Tick, TimeSpan.Zero);
        var waits = Task.WhenAll(
            nomad.Nodes.WaitForAsync(node.ID, n => n.Status == "down"), nomad.Requests.WaitForAsync("GET", "/v1/jobs"));

        await nomad.Clock.AdvanceAsync(2 * Tick);

        await waits;
        Assert.Equal(Midnight + (2 * Tick), nomad.Clock.Provider.GetUtcNow());
    }

    [Theory]
    [InlineData("reset")]
    [InlineData("restore")]
    public async Task DateThatGoesBack_LeavesTimersTheirRemainingTime(string call)
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        await nomad.Snapshots.SaveAsync("start");
        var (start, delay) = (time.GetTimestamp(), Task.Delay(3 * Tick, time));
        await nomad.Clock.AdvanceAsync(2 * Tick);

        await (call == "reset" ? nomad.State.ResetAsync() : nomad.Snapshots.RestoreAsync("start"));

        Assert.Equal((Midnight, 2 * Tick), (time.GetUtcNow(), time.GetElapsedTime(start)));
        await nomad.Clock.RunAsync(delay);
        Assert.Equal((Midnight + Tick, 3 * Tick), (time.GetUtcNow(), time.GetElapsedTime(start)));
    }

    [Fact]
    public async Task Clusters_OfASharedServer_HaveSeparateTimes()
    {
        await using var server = await Reached.StartAsync(Reach.ByAddress);
        await using var first = await server.Nomad.Clusters.CreateAsync("first", o => o.Clock = ClockMode.Manual);
        await using var second = await server.Nomad.Clusters.CreateAsync("second", o => o.Clock = ClockMode.Manual);
        var (start, other) = (first.Clock.Provider.GetUtcNow(), Task.Delay(Tick, second.Clock.Provider));

        await first.Clock.RunAsync(Task.Delay(2 * Tick, first.Clock.Provider));

        Assert.Equal(start + (2 * Tick), first.Clock.Provider.GetUtcNow());
        Assert.False(other.IsCompleted);
    }

    [Fact]
    public async Task Advance_ByOthers_IsFollowed()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        await using var other = NomadServer.Connect(nomad.Address);
        var delay = Task.Delay(Tick, nomad.Clock.Provider);

        await other.Clock.AdvanceAsync(2 * Tick);

        await delay.WaitAsync(Timeouts.TooLong);
        Assert.Equal(Midnight + (2 * Tick), nomad.Clock.Provider.GetUtcNow());
    }

    [Fact]
    public async Task RunningClock_IsFollowed_WithItsSpeedAndItsAdvances()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.ClockScale) = (ClockMode.Scaled, 3600));
        var time = nomad.Clock.Provider;
        var start = time.GetTimestamp();

        await Task.Delay(TimeSpan.FromMinutes(5), time).WaitAsync(Timeouts.TooLong);

        Assert.True(time.GetElapsedTime(start) >= TimeSpan.FromMinutes(5));
        await nomad.Clock.SetAsync(ClockMode.Real);
        var delay = Task.Delay(TimeSpan.FromHours(1), time);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.True(delay.IsCompleted);
        Assert.Equal((await nomad.Clock.SetAsync(ClockMode.Manual)).Now, time.GetUtcNow());
    }

    [Fact]
    public async Task Advance_FiresTheTimeoutOfADelayedRequest()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        using var http = nomad.CreateClient();
        await nomad.Faults.AddAsync(new FaultRule { Delay = TimeSpan.FromHours(1) });
        using var timeout = new CancellationTokenSource(Tick, nomad.Clock.Provider);
        var request = http.GetAsync("/v1/nodes", timeout.Token);
        await nomad.Requests.WaitForAsync("GET", "/v1/nodes");

        await nomad.Clock.AdvanceAsync(Tick);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
    }

    [Fact]
    public async Task Callback_ThatThrows_FailsTheAdvance()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        await using var timer = nomad.Clock.Provider.CreateTimer(_ => throw new InvalidOperationException("broken"), null, Tick, Tick);

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1)));

        Assert.Equal("broken", error.InnerException!.Message);
    }

    private static void Manual(NomadServerOptions options) => options.Clock = ClockMode.Manual;
}
