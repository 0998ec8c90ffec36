using NomadNodes.Errors;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>
/// Finds the moment at which the service under test waits for the cluster: each of its requests is answered or blocked, and its watchers
/// have seen the last change. What the service does between two requests is not visible, so unclear cases take a pause.
/// </summary>
internal sealed class ServiceWait(OpenRequests requests, BlockingQuery blocking, HeldRequests held, StateStore store, ClockDriver driver)
    : IStatefulService
{
    // Only a query that begins to wait is signalled. Everything else is rare, and is found by looking again.
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(5);

    private readonly Lock _lock = new();
    private readonly TimeProvider _real = driver.Clock.Real;
    private Look? _lastWait;
    private long? _pauseStart;
    private (long Requests, long Timestamp)? _lastActivity;

    /// <summary>Returns as soon as the service waits, or after the timeout of the step.</summary>
    public async Task<Outcome<ServiceState>> WaitAsync(StepRequest step, CancellationToken cancellation)
    {
        var start = _real.GetTimestamp();
        while (true)
        {
            // The task must be created before the look, so that no query is missed.
            var rested = blocking.NextRested();
            var (begun, ended) = (requests.Begun, requests.Ended);
            await store.WaitForWritesAsync();
            if (!(await driver.AdvanceAsync(TimeSpan.Zero, cancellation)).Succeeded(out _, out var error))
            {
                return error;
            }

            var blocked = blocking.CountResting() + held.Count;
            var look = new Look(requests.Now, begun + ended, blocked, requests.CountStreams(), store.Events.Progress);
            var isStable = requests.Begun == begun && requests.Ended == ended && !store.Watches.IsWaking;
            var reason = Judge(look, isStable ? (int)(begun - ended) - look.Waiting : 1, step);
            if (reason is null || _real.GetElapsedTime(start) >= step.ParsedTimeout)
            {
                return new ServiceState(reason, look.Activity, look.Waiting, requests.IsRepeating);
            }

            await rested.WaitAsync(LookInterval, _real, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellation.ThrowIfCancellationRequested();
        }
    }

    /// <summary>After a reset, the service of the next test has not waited yet, and its silence counts from its first step.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            lock (_lock)
            {
                (_lastWait, _pauseStart, _lastActivity) = (null, null, null);
            }
        }
    }

    private string? Judge(Look look, int inProgress, StepRequest step)
    {
        lock (_lock)
        {
            if (_lastActivity?.Requests != look.Requests)
            {
                _lastActivity = (look.Requests, _real.GetTimestamp());
            }

            if (inProgress > 0)
            {
                return "A request of the service is neither answered nor blocked.";
            }

            var isSilent = look.Waiting == 0 && !requests.IsPolling;
            if (isSilent && !(_real.GetElapsedTime(_lastActivity.Value.Timestamp) >= step.ParsedSilence))
            {
                return "The service has no blocking query or event stream, and does not poll.";
            }

            if (IsUnclear(look, isSilent) && PausedFor(_lastActivity.Value.Timestamp) < step.ParsedPause)
            {
                return "The service may be at work between two requests.";
            }

            if (step.ParsedBy > TimeSpan.Zero && driver.Clock.NextDue is null)
            {
                return "Nothing is due on the cluster's clock.";
            }

            (_lastWait, _pauseStart) = (look, null);
            return null;
        }
    }

    // A request shows that the service is at work, unless it polls.
    private TimeSpan PausedFor(long lastActivity)
    {
        var start = _pauseStart ??= _real.GetTimestamp();
        return _real.GetElapsedTime(requests.IsPolling ? start : Math.Max(start, lastActivity));
    }

    private bool IsUnclear(Look look, bool isSilent) => _lastWait is not { } last
        // A watcher that was answered has not come back, or further ones may be on their way.
        || look.Waiting != last.Waiting
        // Nothing shows when the service has processed an event.
        || (look.Streams > 0 && look.Events != last.Events)
        // Without the pause, a day of garbage collections would pass in milliseconds while the service is at work.
        || (look.Moment != last.Moment && (isSilent || look.Moment.Index == last.Moment.Index));

    /// <param name="Requests">A number that grows when a request begins or ends.</param>
    /// <param name="Events">A number that grows when a stream has an event to send.</param>
    private sealed record Look(Moment Moment, long Requests, int Blocked, int Streams, long Events)
    {
        public int Waiting => Blocked + Streams;

        public long Activity => Requests + (Streams > 0 ? Events : 0);
    }
}

/// <param name="Reason">Why the service does not count as waiting, or null if it does.</param>
internal sealed record ServiceState(string? Reason, long Activity, int Watchers, bool IsPolling);
