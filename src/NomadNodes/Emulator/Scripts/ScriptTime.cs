using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Steps;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Scripts;

/// <summary>Moves the clock of a cluster while a script runs.</summary>
internal sealed class ScriptTime(
    ClockDriver driver, WaitDetector service, ClockStepper stepper, Sleepers sleepers, LoopWarnings loops, ClusterLifetime lifetime)
{
    // The wait for threads ends after a second without requests. This clock runs, so a loop with `sleep 1` would never be that silent.
    private static readonly StepRequest UsualLook = new() { Timeout = "0s", WaitForThreads = false };

    // A script that only sleeps, or waits for one response, seldom has another part that is at work.
    private static readonly StepRequest QuickLook = new() { Timeout = "0s", Pause = "3ms", WaitForThreads = false };

    public TimeSpan Elapsed => driver.Clock.Elapsed;

    /// <summary>Gets whether the cluster ends, as in a restart.</summary>
    public bool IsStopping => lifetime.Stopping.IsCancellationRequested;

    /// <summary>Sleeps on the clock. Returns the time that is left, because a reset or a restart ends the sleep.</summary>
    public async Task<TimeSpan> SleepAsync(TimeSpan span, CancellationToken cancellation)
    {
        var end = Elapsed + span;
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellation, lifetime.Stopping);
        await ((Task)sleepers.SleepAsync(span, ended.Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellation.ThrowIfCancellationRequested();
        return end - Elapsed;
    }

    /// <summary>Adds real time that the clock has missed. That is no pause of the script.</summary>
    public Task CatchUpAsync(TimeSpan missed) => loops.IgnoreStepAsync(() => driver.AdvanceAsync(missed, CancellationToken.None));

    /// <summary>Takes a step if the script waits. Repeated reads do not count, because that would hide a wait that is too short.</summary>
    public async Task<bool> TryJumpAsync()
    {
        var (clock, waiting) = (driver.Clock, service.CountWaiting());
        // The clock runs, so the wait can end by itself after the look. The target is chosen first, and has then passed.
        if (waiting.Total == 0 || clock.Pace.Allowed is not null || clock.NextDue is not { } target)
        {
            return false;
        }

        var look = waiting is { Total: 1, Queries: 0, Streams: 0 } ? QuickLook : UsualLook;
        if (!(await service.WaitAsync(look, CancellationToken.None)).Succeeded(out var state, out _)
            || state is not { Reason: null, Watchers: > 0 }
            || clock.Pace.Allowed is not null)
        {
            return false;
        }

        return (await stepper.AdvanceAsync(target - clock.GetUtcNow(), CancellationToken.None)).Succeeded(out _, out _);
    }
}
