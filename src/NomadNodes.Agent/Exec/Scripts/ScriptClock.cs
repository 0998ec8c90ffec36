using System.Diagnostics;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Storage;

namespace NomadNodes.Cli.Exec;

/// <summary>Moves the clock of the default cluster for a script: never slower than real time, and ahead while the script waits.</summary>
internal sealed class ScriptClock(ServerApp server)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(4);
    private static readonly StepRequest UsualLook = new() { Timeout = "0s" };

    // A script that only sleeps, or waits for one response, seldom has another part that is at work.
    private static readonly StepRequest QuickLook = new() { Timeout = "0s", Pause = "3ms" };

    private TimeSpan _behind;
    private (Cluster Cluster, long Real, TimeSpan Elapsed)? _last;

    /// <summary>Moves the clock until the command has ended.</summary>
    public async Task RunAsync(Task command, SleepProgram? sleeps)
    {
        while (!command.IsCompleted)
        {
            sleeps?.Serve();
            if (!await TryMoveAsync())
            {
                await Task.WhenAny(command, Task.Delay(LookInterval));
            }
        }
    }

    /// <summary>Sleeps on the cluster's clock, also through a reset or a restart.</summary>
    public async Task SleepAsync(TimeSpan span, CancellationToken cancellation)
    {
        while (span > TimeSpan.Zero)
        {
            if (RunningCluster() is not { } cluster)
            {
                var start = Stopwatch.GetTimestamp();
                await Task.Delay(LookInterval, cancellation);
                span -= Stopwatch.GetElapsedTime(start);
                continue;
            }

            var clock = cluster.Get<SimulatedClock>();
            var end = clock.Elapsed + span;
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation, cluster.Get<ClusterLifetime>().Stopping);
            await ((Task)cluster.Get<Sleepers>().SleepAsync(span, ended.Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellation.ThrowIfCancellationRequested();
            span = end - clock.Elapsed;
        }
    }

    /// <summary>Waits for the end of a restart, and advances the clock. No client is left that needs real time.</summary>
    public async Task AdvanceAfterExitAsync(TimeSpan span)
    {
        while (RunningCluster() is null)
        {
            await Task.Delay(LookInterval, server.Stopping);
        }

        var driver = server.Cluster.Get<ClockDriver>();
        driver.Clock.Pace.End();
        await driver.AdvanceAsync(span, CancellationToken.None);
    }

    /// <summary>Takes a step if the script waits. Repeated reads do not count, because that would hide a wait that is too short.</summary>
    private static async Task<bool> TryJumpAsync(Cluster cluster)
    {
        var (service, driver) = (cluster.Get<ServiceWait>(), cluster.Get<ClockDriver>());
        var waiting = service.CountWaiting();
        // The clock runs, so the wait can end by itself after the look. The target is chosen first, and has then passed.
        if (waiting.Total == 0 || driver.Clock.Pace.Allowed is not null || driver.Clock.NextDue is not { } target)
        {
            return false;
        }

        var look = waiting is { Total: 1, Queries: 0, Streams: 0 } ? QuickLook : UsualLook;
        if (!(await service.WaitAsync(look, CancellationToken.None)).Succeeded(out var state, out _)
            || state is not { Reason: null, Watchers: > 0 }
            || driver.Clock.Pace.Allowed is not null)
        {
            return false;
        }

        var step = await cluster.Get<OpenRequests>().HoldDuringAsync(
            () => driver.AdvanceAsync(target - driver.Clock.GetUtcNow(), CancellationToken.None, toNext: true));
        return step.Succeeded(out _, out _);
    }

    /// <summary>Returns whether the clock has jumped.</summary>
    private async Task<bool> TryMoveAsync()
    {
        if (RunningCluster() is not { } cluster)
        {
            return false;
        }

        try
        {
            await KeepUpAsync(cluster);
            return await TryJumpAsync(cluster);
        }
        catch (Exception error) when (error is StorageException or NoProgressException || RunningCluster() != cluster)
        {
            // The simulation logs its failures and tries again. After a restart, the next look finds the new cluster.
            return false;
        }
    }

    /// <summary>Adds the real time that the clock has missed. Every clock stands still during a look, and a manual one always.</summary>
    private async Task KeepUpAsync(Cluster cluster)
    {
        var driver = cluster.Get<ClockDriver>();
        var (real, elapsed) = (Stopwatch.GetTimestamp(), driver.Clock.Elapsed);
        if (_last is { } last && last.Cluster == cluster)
        {
            var behind = _behind + Stopwatch.GetElapsedTime(last.Real, real) - (elapsed - last.Elapsed);
            _behind = behind > TimeSpan.Zero ? behind : TimeSpan.Zero;
        }

        _last = (cluster, real, elapsed);
        if (_behind > LookInterval)
        {
            await cluster.Get<LoopWarnings>().IgnoreStepAsync(() => driver.AdvanceAsync(_behind, CancellationToken.None));
        }
    }

    /// <summary>Returns null while the server restarts.</summary>
    private Cluster? RunningCluster()
    {
        var cluster = server.Cluster;
        try
        {
            return cluster.Get<ClusterLifetime>().Stopping.IsCancellationRequested ? null : cluster;
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }
}
