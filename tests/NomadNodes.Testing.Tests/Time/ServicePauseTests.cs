using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The clock tells a service that works from one that waits, also if its code is unusual.</summary>
public sealed class ServicePauseTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task RepeatedRead_IsNoPolling_AfterANewOne()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        using var http = nomad.CreateClient();
        await nomad.Clock.SettleAsync();

        await http.GetAsync("/v1/nodes");
        await http.GetAsync("/v1/nodes");
        Assert.True(await IsPollingAsync());
        await http.GetAsync("/v1/jobs");
        Assert.False(await IsPollingAsync());

        async Task<bool> IsPollingAsync()
        {
            using var step = await http.PostAsync("/_emulator/clock/step", new StringContent("""{"By": "0s", "Timeout": "30s"}"""));
            return (await step.Content.ReadAsStringAsync()).Contains("\"Polling\":true", StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task RunningClock_Advances_WithATimerThatNeverPauses()
    {
        await using var nomad = await NomadServer.StartAsync();
        var (time, interval) = (nomad.Clock.Provider, TimeSpan.FromMilliseconds(1));
        await using var restless = time.CreateTimer(_ => { }, null, interval, interval);
        var far = Task.Delay(TimeSpan.FromDays(1), time);

        // An advance ends only when the service counts as waiting. Each step stops at the next timer, so this one is short.
        await nomad.Clock.AdvanceAsync(100 * interval);
        Assert.False(far.IsCompleted);

        // Real time alone does not reach the next day.
        await restless.DisposeAsync();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromDays(1));
        Assert.True(far.IsCompleted);
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Real)]
    public async Task Callback_CanBlockUntilAnotherTimer(ClockMode mode)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = mode);
        var (time, done) = (nomad.Clock.Provider, new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously));
        await using var timer = time.CreateTimer(_ => done.SetResult(Sleep()), null, Tick, Timeout.InfiniteTimeSpan);

        await nomad.Clock.AdvanceAsync(10 * Tick);

        Assert.True(await done.Task);

        bool Sleep() => Task.Delay(Tick, time).Wait(Timeouts.TooLong);
    }

    [Fact]
    public async Task Callback_CanBlockUntilAnotherTimer_WhenSomeoneElseAdvancesTheClock()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        await using var other = NomadServer.Connect(nomad.Address);
        var (time, done) = (nomad.Clock.Provider, new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously));
        var later = Task.Delay(2 * Tick, time);
        await using var timer = time.CreateTimer(_ => done.SetResult(later.Wait(Timeouts.TooLong)), null, Tick, Timeout.InfiniteTimeSpan);

        await other.Clock.AdvanceAsync(10 * Tick);

        Assert.True(await done.Task);
    }

    [Fact]
    public async Task WaitOfAHandle_EndsAtTheTimeOfItsEvent()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        var start = time.GetUtcNow();
        var node = await nomad.Nodes.AddAsync(n => n.ReadyAfter(Tick));
        var ready = WaitAsync();

        await nomad.Clock.AdvanceAsync(2 * Tick);

        Assert.Equal(start + Tick, await ready);

        async Task<DateTimeOffset> WaitAsync()
        {
            await nomad.Nodes.WaitForAsync(node.ID, n => n.Status == "ready");
            return time.GetUtcNow();
        }
    }

    [Fact]
    public async Task WaitOfAHandle_SeesARestore_WhileTheClockStandsStill()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        _ = nomad.Clock.Provider;
        var node = await nomad.Nodes.AddAsync();
        await nomad.Snapshots.SaveAsync("eligible");
        await nomad.Nodes.SetEligibilityAsync(node.ID, false);
        var hasLooked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var wait = nomad.Nodes.WaitForAsync(node.ID, n => !hasLooked.TrySetResult() && n.SchedulingEligibility == "eligible");
        await hasLooked.Task;

        await nomad.Snapshots.RestoreAsync("eligible");

        Assert.Equal(node.ModifyIndex, (await wait).ModifyIndex);
    }

    [Fact]
    public async Task BlockingQueries_StayOnTheClock_InAReset()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        using var http = nomad.CreateClient();

        (await http.PostAsync("/_emulator/reset", new StringContent("""{"Waits": "virtual"}"""))).EnsureSuccessStatusCode();
        Assert.Contains("\"Waits\":\"virtual\"", await http.GetStringAsync("/_emulator/clock"));

        await nomad.State.ResetAsync();
        Assert.Contains("\"Waits\":\"real\"", await http.GetStringAsync("/_emulator/clock"));
    }

    [Fact]
    public async Task Settle_WaitsForATimerThatIsDue()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        await using var timer = nomad.Clock.Provider.CreateTimer(_ => throw new InvalidOperationException(), null, TimeSpan.Zero, Tick);

        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.SettleAsync());
    }

    [Fact]
    public async Task Callback_ThatThrows_FailsARunWhoseServiceHasEnded()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        await using var timer = time.CreateTimer(_ => throw new InvalidOperationException(), null, TimeSpan.Zero, Tick);
        var next = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var later = time.CreateTimer(_ => next.SetResult(), null, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        await next.Task;

        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(Task.CompletedTask));
    }

    [Fact]
    public async Task Job_ThatRunsInsideAHold_NamesTheHold()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, Timeouts.Short));
        await nomad.Nodes.AddAsync();
        using var hold = nomad.Clock.Hold();

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.RunAsync("web", 1));

        Assert.Contains("It is held by Clock.Hold() at", error.Message);
    }

    [Fact]
    public async Task Run_TimesOut_IfTheServiceKeepsTakingHolds()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, Timeouts.Short));
        using var hold = nomad.Clock.Hold();
        var run = nomad.Clock.RunForAsync(Tick).WaitAsync(Timeouts.TooLong);

        // The first hold keeps the clock still. The end of each further one would renew the patience, if that had no limit.
        using var http = nomad.CreateClient();
        while (!run.IsCompleted)
        {
            using var further = nomad.Clock.Hold();
            await http.GetStringAsync("/v1/nodes");
        }

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => run);
        Assert.Contains("The clock has stayed at", error.Message);
    }

    [Fact]
    public async Task Run_TimesOut_IfATimerIsAlwaysDue()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, Timeouts.Short));
        var start = nomad.Clock.Provider.GetUtcNow();
        ITimer? timer = null;
        var never = Timeout.InfiniteTimeSpan;
        await using (timer = nomad.Clock.Provider.CreateTimer(_ => timer!.Change(TimeSpan.Zero, never), null, never, never))
        {
            timer.Change(TimeSpan.Zero, never);

            var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Clock.RunForAsync(Tick).WaitAsync(Timeouts.TooLong));

            Assert.Contains("a timer is due again and again", error.Message);
            Assert.Equal(start, nomad.Clock.Provider.GetUtcNow());
        }
    }

    [Fact]
    public async Task Run_TimesOut_IfCodeOfTheServiceKeepsRunning()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, Timeouts.Short));
        var time = nomad.Clock.Provider;
        var start = time.GetUtcNow();
        using var stop = new CancellationTokenSource();
        var hasBegun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var service = Task.Run(Compute);
        await hasBegun.Task;

        var error = await Record.ExceptionAsync(() => nomad.Clock.RunForAsync(Tick));
        await stop.CancelAsync();
        await service;

        Assert.Contains("Code of the service keeps running.", Assert.IsType<NomadTimeoutException>(error).Message);
        Assert.Equal(start, time.GetUtcNow());

        void Compute()
        {
            hasBegun.SetResult();
            while (!stop.IsCancellationRequested)
            {
            }
        }
    }

    private static void Manual(NomadServerOptions options) => options.Clock = ClockMode.Manual;
}
