using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Testing.Control;

/// <summary>Carries out the crashes that the server begins: it cancels the services, and starts them again after a time.</summary>
internal sealed class CrashWatcher(ServerLink link, SweptClocks clocks, SweptServices services)
{
    private const string Path = "/_emulator/sweep/crash";
    private const string Holder = "the crash of a sweep";

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(10);

    // A shutdown can retry its requests on the cluster's clock, so the clock waits for it only this long.
    private static readonly TimeSpan FirstHold = TimeSpan.FromSeconds(1);

    // A shutdown can also take real time, especially on a busy machine. Without a timer on the clock, it can wait for nothing else.
    private static readonly TimeSpan LastHold = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LastHoldWithoutTimers = TimeSpan.FromSeconds(20);

    private volatile Task? _ended;
    private volatile bool _isRestarted;

    public CrashPhase Phase => _ended switch
    {
        null => CrashPhase.None,
        { IsCompleted: false } => CrashPhase.Ending,
        _ => _isRestarted ? CrashPhase.Restarted : CrashPhase.Down,
    };

    /// <summary>Declares a point, if the cluster's sweep has a service that it can crash.</summary>
    /// <exception cref="OperationCanceledException">The service has crashed here.</exception>
    public static async Task DeclarePointAsync(ServerLink cluster, string name, CancellationToken cancellationToken)
    {
        if (cluster.Sweep is not { HasStartedService: true })
        {
            return;
        }

        var body = LinkJson.NodeOf(new { Name = name });
        if (await cluster.PostAsync<CrashView>($"{SweptClocks.Path}/point", body, cancellationToken) is { Crash: true })
        {
            throw new OperationCanceledException($"The sweep has crashed the service at the point '{name}'.");
        }
    }

    /// <summary>Runs until the token is cancelled.</summary>
    /// <exception cref="InvalidOperationException">A crash has begun, and there is no service.</exception>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            var name = await WaitForCrashAsync(stop);
            if (!services.IsAnyStarted)
            {
                throw new InvalidOperationException("A crash needs a service that the run can start again. Start it with StartService.");
            }

            await CrashAsync(clocks.LinkOf(name), stop);
        }
    }

    private async Task<string> WaitForCrashAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                if (await link.GetAsync<CrashView>($"{Path}?timeout=30s", stop) is { Crash: true } crash)
                {
                    return crash.Cluster;
                }
            }
            catch (NomadControlException)
            {
                // The test restarts the server.
            }

            await Task.Delay(RetryDelay, stop);
        }
    }

    private static async Task WaitAtMostAsync(Task task, TimeSpan longest, CancellationToken stop) =>
        await task.WaitAsync(longest, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static async Task WaitInRealTimeAsync(Task ended, ServerLink cluster, CancellationToken stop)
    {
        for (var waited = TimeSpan.Zero; !ended.IsCompleted && !stop.IsCancellationRequested && waited < Longest(); waited += FirstHold)
        {
            // The end of each hold renews the patience of the test's call.
            using var renewal = cluster.Clock.Holds.Add(Holder);
            await WaitAtMostAsync(ended, FirstHold, stop);
        }

        TimeSpan Longest() => cluster.Clock.Provider?.Timers.Next is null ? LastHoldWithoutTimers : LastHold;
    }

    private async Task CrashAsync(ServerLink cluster, CancellationToken stop)
    {
        Task restart;
        using (cluster.Clock.Holds.Add(Holder))
        {
            var downtime = DelayAsync(cluster, stop);
            var ended = _ended = services.CrashAsync();
            _isRestarted = false;
            clocks.IsDroppingRequests = true;
            // The server holds the requests until the POST, so a worker that is not cancelled yet has no error to react to.
            await WaitAtMostAsync(ended, FirstHold, stop);
            await cluster.SendAsync(HttpMethod.Post, Path, null, stop);
            await WaitAtMostAsync(ended, FirstHold, stop);
            // The restart must wait for its timer before the clock can move.
            restart = RestartAfterAsync(downtime, ended, cluster, stop);
        }

        await restart;
    }

    private async Task RestartAfterAsync(Task downtime, Task ended, ServerLink cluster, CancellationToken stop)
    {
        var holds = cluster.Clock.Holds;
        // This continues inside the timer's callback, so the clock stays until the next hold begins.
        await downtime.ConfigureAwait(false);
        using var patience = holds.Add(Holder);
        await WaitInRealTimeAsync(ended, cluster, stop);
        if (!ended.IsCompleted)
        {
            // A host can sign off with retries, which the server drops until the restart. A real crash runs no such cleanup.
            await WaitInRealTimeAsync(services.AbandonCleanupAsync(), cluster, stop);
            await WaitAtMostAsync(ended, FirstHold, stop);
        }

        if (!ended.IsCompleted)
        {
            patience.Dispose();
            await ended.WaitAsync(stop);
        }

        using (holds.Add(Holder))
        {
            patience.Dispose();
            await cluster.SendAsync(HttpMethod.Delete, Path, null, stop);
            // The start takes its own hold, which it can give up. Until then, this thread counts as a service at work.
            cluster.Clock.Threads.Mark();
        }

        _isRestarted = true;
        clocks.IsDroppingRequests = false;
        services.Restart(cluster);
    }

    // The provider marks the calling method as code of the service, which the loop of this class is not.
    private static async Task DelayAsync(ServerLink cluster, CancellationToken stop) =>
        await Task.Delay(RunName.Downtime, cluster.Clock.GetProvider(), stop).ConfigureAwait(false);

    private sealed record CrashView(bool Crash, string Cluster);
}
