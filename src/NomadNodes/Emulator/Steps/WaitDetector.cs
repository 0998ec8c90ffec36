using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Errors;
using NomadNodes.Events;
using NomadNodes.Http;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Steps;

/// <summary>Looks at the requests of the service under test until <see cref="WaitRule"/> finds that the service waits.</summary>
internal sealed class WaitDetector(
    OpenRequests requests,
    OpenHandshakes handshakes,
    BlockedReaders readers,
    HeldRequests held,
    DelayedRequests delayed,
    Sleepers sleepers,
    IHeartbeatClock heartbeats,
    FaultRules faults,
    ServerSweep sweep,
    ClusterPoints points,
    StateStore store,
    ClockDriver driver) : IStatefulService
{
    // Only a query that begins to wait is signalled. Everything else is rare, and is found by looking again.
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(5);

    // The work between two sleeps can repeat a read, too.
    private static readonly TimeSpan PollingAfter = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly TimeProvider _real = driver.Clock.Real;
    private RequestSample? _lastWait;
    private long? _pauseStart;
    private long? _beginsAndEnds;
    private long _lastRequest;
    private ulong? _nodesAndJobsIndex;
    private long _sleepsBeforeChange;
    private TimeSpan _pausedInVain;
    // The first look since the last wait at which WaitForThreads has changed the verdict.
    private long? _extraWaitStart;

    /// <summary>Returns as soon as the service waits, or after the timeout of the step.</summary>
    public async Task<Outcome<ServiceState>> WaitAsync(StepRequest step, CancellationToken cancellation)
    {
        if (step.ParsedAdvanceFirst is { } first && !(await AdvanceAsync(first, cancellation)).Succeeded(out _, out var refusal))
        {
            return refusal;
        }

        var start = _real.GetTimestamp();
        while (true)
        {
            requests.Repeated.SetPollingAfter(step.ParsedPollingAfter ?? TimeUntilPolling(step));
            // The task must be created before the look, so that no query is missed.
            var rested = readers.NextRested();
            var begun = requests.Begun;
            var ended = requests.Ended;
            if (!(await AdvanceAsync(TimeSpan.Zero, cancellation)).Succeeded(out _, out var error))
            {
                return error;
            }

            var state = Look(begun, ended, step);
            if (state.Reason is null || state.MustCrash || _real.GetElapsedTime(start) >= step.ParsedTimeout)
            {
                return state;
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
                _lastWait = null;
                _pauseStart = null;
                _extraWaitStart = null;
                _beginsAndEnds = null;
                _nodesAndJobsIndex = null;
            }
        }
    }

    public WaitingRequests CountWaiting() => new()
    {
        Queries = readers.CountResting(),
        Streams = requests.CountStreams(),
        ForLeader = held.Count,
        Delayed = delayed.Count,
        Sleeps = sleepers.Count,
    };

    private async Task<Outcome<DateTimeOffset>> AdvanceAsync(TimeSpan by, CancellationToken cancellation)
    {
        await store.WaitForWritesAsync();
        return await driver.AdvanceAsync(by, cancellation);
    }

    private bool CountsThreads(StepRequest step) => step.WaitForThreads is not false && sleepers.HasSlept;

    private TimeSpan? TimeUntilPolling(StepRequest step)
    {
        if (!CountsThreads(step))
        {
            return null;
        }

        lock (_lock)
        {
            // A write makes each read a first one again, so the polls of a service that also writes would never be found.
            return _extraWaitStart is { } start && _real.GetElapsedTime(start) >= PollingAfter ? TimeSpan.Zero : PollingAfter;
        }
    }

    /// <param name="begun">The number of requests that had begun before the cluster completed its work.</param>
    /// <param name="ended">The number of requests that had ended by then.</param>
    private ServiceState Look(long begun, long ended, StepRequest step)
    {
        var abandoned = held.CountAbandoned();
        var streams = requests.MeasureStreams();
        // A stream that has begun since the measurement counts as a request in progress.
        var waiting = CountWaiting() with { Streams = streams.Length };
        var look = new RequestSample(requests.Now, waiting, store.Events.Progress) { BegunSleeps = sleepers.Begun };
        var isSending = (waiting.Streams > 0 && store.Events.IsAnyAboutToWrite) || requests.Queues.IsAnySending;
        var nodesAndJobsIndex = Math.Max(store.Current.Nodes.Index, store.Current.Jobs.Index);
        var hasChanged = requests.Begun != begun || requests.Ended != ended || store.Watches.IsWaking;
        lock (_lock)
        {
            if (_beginsAndEnds != begun + ended || isSending)
            {
                _beginsAndEnds = begun + ended;
                _lastRequest = _real.GetTimestamp();
            }

            if (_nodesAndJobsIndex != nodesAndJobsIndex)
            {
                _nodesAndJobsIndex = nodesAndJobsIndex;
                _sleepsBeforeChange = look.BegunSleeps;
                _pausedInVain = TimeSpan.Zero;
            }

            var seen = new ServiceObservation(look, _lastWait)
            {
                Open = begun - ended,
                HasChangedMeanwhile = hasChanged,
                IsConnecting = handshakes.IsAnyOpen,
                IsSending = isSending,
                IsPolling = requests.IsPolling,
                HasSlept = sleepers.HasSlept,
                PausedInVain = _pausedInVain,
                SleepsSinceChange = look.BegunSleeps - _sleepsBeforeChange,
                SinceRequest = _real.GetElapsedTime(_lastRequest),
                SincePauseBegan = _pauseStart is { } start ? _real.GetElapsedTime(start) : TimeSpan.Zero,
            };
            var verdict = WaitRule.Judge(seen, step.ParsedPause, step.ParsedSilence);
            if (CountsThreads(step))
            {
                var usualVerdict = verdict;
                seen = seen with { CountsThreads = true, IsPolling = requests.Repeated.IsAnyPolledAt(look.Moment) };
                verdict = WaitRule.Judge(seen, step.ParsedPause, step.ParsedSilence);
                if (verdict != usualVerdict)
                {
                    _extraWaitStart ??= _real.GetTimestamp();
                }
            }

            // At a declared point, no request of the service keeps the clock.
            var isCrashDue = points.Crash.IsDue;
            var reason = ReasonToStay(isCrashDue ? WaitVerdict.RequestInProgress : verdict, step);
            if (reason is null)
            {
                _pausedInVain += WaitRule.MissesAThread(seen) ? seen.SincePauseBegan : TimeSpan.Zero;
                _extraWaitStart = null;
                _lastWait = look;
                _pauseStart = null;
            }
            else if (verdict is WaitVerdict.Pausing)
            {
                _pauseStart ??= _real.GetTimestamp();
            }

            var events = waiting.Streams > 0 ? look.Events : 0;
            var last = requests.Repeated.LastAt(look.Moment);
            var countsPolls = step.PollingAfter is null;
            return new ServiceState(reason, waiting.Total, heartbeats.Count, nodesAndJobsIndex)
            {
                Activity = (countsPolls ? begun + ended : requests.EndedWithoutPolls) + events,
                IsPolling = countsPolls ? last is not Repetition.None : last is Repetition.Poll,
                Open = new OpenResponses(waiting.Total - abandoned, streams, driver.Clock.NextInPassing),
                IsFaultFree = faults.IsEmpty && sweep.Planned is null,
                MustCrash = isCrashDue && points.CanRestart,
            };
        }
    }

    private string? ReasonToStay(WaitVerdict verdict, StepRequest step) => verdict switch
    {
        WaitVerdict.RequestInProgress => "A request of the service is neither finished nor blocked.",
        WaitVerdict.ResponseOnItsWay => "A response is on its way to the service.",
        WaitVerdict.Silent => "The service has no blocking query or event stream, and does not poll.",
        WaitVerdict.Pausing => "The service may be at work between two requests.",
        _ when step.ParsedBy > TimeSpan.Zero && driver.Clock.NextDue is null => "Nothing is due on the cluster's clock.",
        _ => null,
    };
}

/// <param name="Reason">Why the service does not count as waiting, or null if it does.</param>
internal sealed record ServiceState(string? Reason, int Watchers, long EmptyLines, ulong NodesAndJobsIndex)
{
    public required long Activity { get; init; }

    public required bool IsPolling { get; init; }

    public required OpenResponses Open { get; init; }

    public required bool IsFaultFree { get; init; }

    /// <summary>Gets whether the caller of the step must carry out a crash.</summary>
    public required bool MustCrash { get; init; }
}
