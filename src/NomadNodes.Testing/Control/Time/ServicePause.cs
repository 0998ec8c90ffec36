using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>Looks at a service with timers or holds until <see cref="PauseRule"/> finds that it waits.</summary>
/// <param name="link">The connection to the server.</param>
/// <param name="looks">Asks the server about the requests of the service.</param>
/// <param name="kind">The kind of method that the test has called.</param>
/// <param name="rule">The rule with the lengths of the pauses.</param>
/// <param name="progress">The limits of the run.</param>
internal sealed class ServicePause(ServerLink link, ServerLooks looks, RunKind kind, PauseRule rule, RunProgress progress)
{
    // Threads are only sampled. A late look counts as two intervals at most, so a process without CPU does not use up its pause.
    private const int LooksInAPause = 10;

    // The run checks its condition and its patience at this interval while the service works.
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(1);

    // An advance must not wait for a request that a fault rule slows down in real time.
    private static readonly TimeSpan LongestRequestInAnAdvance = TimeSpan.FromSeconds(1);

    private readonly ServiceClock _clock = link.Clock;
    private readonly TimeSpan _interval = TimeSpan.FromMilliseconds(Math.Clamp(rule.Pause.TotalMilliseconds / LooksInAPause, 1, 50));
    private readonly Stopwatch _sinceWakeUp = Stopwatch.StartNew();
    private ActivitySample? _previous;
    private TimeSpan _idle;
    private long? _lastLook;
    private TimeSpan _undisturbed;

    /// <summary>Begins a new pause, because something that is not visible may have woken the service.</summary>
    public void Restart() => _previous = null;

    /// <summary>Returns when the service waits, or after a while with the reason why it does not.</summary>
    /// <param name="mode">The mode of the step.</param>
    /// <param name="waitsForCalls">Whether the <see cref="ServiceCalls"/> keep the clock.</param>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    public async Task<ServiceStep> WaitAsync(RunMode mode, bool waitsForCalls, CancellationToken cancellationToken)
    {
        var start = link.RealTime.GetTimestamp();
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var look = mode is RunMode.RunningClock
                ? ServiceStep.Of(await ClockReading.TakeAsync(link, cancellationToken))
                : await looks.TakeAsync();
            var seen = SignsOf(look, mode, waitsForCalls);
            if (_previous is null || PauseRule.MayHaveWoken(_previous, seen))
            {
                _sinceWakeUp.Restart();
            }

            if (kind is RunKind.Advance && _sinceWakeUp.Elapsed >= LongestRequestInAnAdvance)
            {
                seen = seen with { RequestInProgress = null };
            }

            if (Judge(seen, waitsForCalls) is not { } reason)
            {
                _lastLook = null;
                _clock.Calls.EndRows();
                return look with { Waiting = true, Watchers = seen.Watchers + seen.HandleWaits };
            }

            if (link.RealTime.GetElapsedTime(start) > LongestWait + rule.Pause + rule.Silence.GetValueOrDefault())
            {
                return look.NotWaiting(reason);
            }

            await Task.Delay(_interval, cancellationToken);
        }
    }

    /// <summary>Counts a look. Returns why the service does not wait, or null if it does.</summary>
    private string? Judge(ActivitySample seen, bool waitsForCalls)
    {
        var now = link.RealTime.GetTimestamp();
        var elapsed = link.RealTime.GetElapsedTime(_lastLook ?? now, now);
        // If a look is late, the process has had no CPU time, and neither has the service. So that time is no part of its pause.
        var passed = elapsed < 2 * _interval ? elapsed : 2 * _interval;
        _undisturbed = _previous is null || PauseRule.MayHaveWoken(_previous, seen) ? TimeSpan.Zero : _undisturbed + elapsed;
        // During a hold, it is not the calls that keep the clock.
        if (waitsForCalls && seen.Holders is [])
        {
            ChargeCalls(elapsed);
            seen = seen with { IsCallingOthers = _clock.Calls.KeepTheClock && !IsTimerDueInRealTime() };
        }

        var idleBefore = _idle;
        _idle = PauseRule.IdleAfter(_idle, _previous, seen, passed);
        (_lastLook, _previous) = (now, seen);
        var reason = rule.Judge(seen, _idle);
        // The rest of the time has only made the pause longer, which is no fault of the service.
        if (_idle > idleBefore && reason is null or PauseRule.InPause)
        {
            progress.Excuse(elapsed - passed);
        }

        return reason;
    }

    // The wait for calls has its own limits, so it does not count toward those of the run and of a sweep.
    private void ChargeCalls(TimeSpan elapsed)
    {
        // A pause that has ended in a step of the clock is not lost, and nor is time beyond its end.
        var longestPause = rule.Silence > rule.Pause ? rule.Silence.Value : rule.Pause;
        var idle = _lastLook is null ? TimeSpan.Zero : TimeSpan.FromTicks(Math.Min(_idle.Ticks, longestPause.Ticks));
        if (_clock.Calls.Charge(elapsed, idle) is { Ticks: > 0 } kept)
        {
            progress.Excuse(kept);
            link.Sweep?.Prolongation.AddToLimit(kept);
        }
    }

    // Such a timer can be the timeout of the call, so it fires as in production. One after the end of the run would only end that run.
    private bool IsTimerDueInRealTime() => _clock.Provider?.UntilTimers() is [_, ..] timers
        && timers.Min() is var next && next <= _undisturbed && next <= progress.Left;

    private ActivitySample SignsOf(ServiceStep look, RunMode mode, bool waitsForCalls)
    {
        var timers = _clock.Provider?.Timers;
        var calls = waitsForCalls ? _clock.Calls.Changes : 0;
        return new ActivitySample
        {
            Holders = _clock.Holds.Places,
            RequestInProgress = look.Waiting ? null : look.Reason,
            IsInCallback = timers?.PollFiring() is true,
            IsCallingHandle = link.IsCalling,
            IsComputing = _clock.Threads.IsAnyRunning,
            HasTimer = timers?.Next is not null,
            Watchers = look.Watchers,
            HandleWaits = _clock.OpenWaits,
            IsPolling = look.Polling,
            IsInRealTime = look.RealTimeMs is not null,
            // A running clock can fire timers more often than once in a pause.
            WakeUps = mode is RunMode.RunningClock ? 0 : _clock.Holds.Ended + _clock.EndedWaits + (timers?.Fired ?? 0) + calls,
            Activity = look.Activity,
            EmptyLines = look.EmptyLines,
            Index = look.Index,
        };
    }
}
