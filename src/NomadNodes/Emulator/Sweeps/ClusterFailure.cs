using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Requests;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>Follows the planned failure of a cluster from its injection on, and lets it take real time. This type is thread-safe.</summary>
internal sealed class ClusterFailure(
    ServerSweep sweep,
    SimulatedClock clock,
    ClusterName cluster,
    OpenRequests open,
    HeldRequests held,
    DelayedRequests delayed,
    Sleepers sleepers,
    RunStory story) : IStatefulService
{
    // After a long failure, the pause of a client has grown.
    private static readonly TimeSpan LatePause = TimeSpan.FromSeconds(30);

    private volatile Injected? _injected;
    private volatile bool _hasRetried;
    private volatile bool _isStopping;

    private TimeSpan Left => _injected is { } injected ? injected.End - clock.Elapsed : TimeSpan.Zero;

    /// <summary>Slows the clock before the failure begins, because a scaled clock would skip its start.</summary>
    public void Prepare(SweepFailure failure)
    {
        _injected = null;
        _hasRetried = false;
        // The response of a watch, and the events of a stream, can come much later.
        if (failure is { IsSlow: false, BreaksStream: false })
        {
            KeepRealTime(failure);
        }
    }

    public void NoteInjection(SweepFailure failure, string request)
    {
        // The stop of a cluster ends its watches. No service meets a failure of their responses.
        if (_isStopping)
        {
            return;
        }

        KeepRealTime(failure);
        var now = clock.Elapsed;
        Follow(new Injected(failure, now, now + failure.Duration, open.Begun));
        sweep.NoteInjection(new SweepInjection(cluster.Value, clock.GetUtcNow(), request, failure.Effect));
    }

    /// <summary>Ends the failure before its time if the client has given up.</summary>
    public void NoteEndOfSlowRequest()
    {
        if (_injected is { } injected && Left > TimeSpan.Zero)
        {
            _injected = injected with { End = clock.Elapsed };
            KeepRealTime(RunName.RealPause);
        }
    }

    /// <summary>Notes a later request with the shape of the point. After the failure, it shows that the client's pause is over.</summary>
    public void NoteRetry(bool isWrite)
    {
        if (_injected is not { } injected || Left > TimeSpan.Zero)
        {
            return;
        }

        _hasRetried = true;
        // The write can be that of another worker, and a skipped retry would hide a second effect.
        if (!isWrite || !RunName.HidesAnEffect(injected.Failure.Name))
        {
            clock.Pace.End();
        }
    }

    /// <summary>Keeps the story for the report, because the cluster is stopping.</summary>
    public void Stop()
    {
        _isStopping = true;
        clock.Pace.End();
        sweep.FailedClusters.Freeze(this);
    }

    public FailureCourse ReadCourse()
    {
        if (_injected is not { } injected)
        {
            return new FailureCourse(Seconds: 0, NeedsClock: false, Requests: 0, Waiting: 0, Held: 0);
        }

        var passed = clock.Elapsed - injected.Start;
        // Without steps, a slow response comes in real time.
        var lasts = Left > TimeSpan.Zero && !injected.Failure.IsSlow;
        return new FailureCourse(
            passed.TotalSeconds,
            NeedsClock: clock.Mode is ClockMode.Manual && (Left > TimeSpan.Zero || passed == TimeSpan.Zero),
            Requests: lasts ? open.Begun - injected.EarlierRequests : 0,
            Waiting: lasts ? open.Begun - open.Ended : sleepers.Count,
            Held: held.Count + delayed.Count)
        {
            // A cluster that is not stopping can still have the request of a command that has just ended.
            IsServiceWaiting = !_hasRetried && (sleepers.HasUnfinishedSleep || (_isStopping && delayed.Count > 0)),
        };
    }

    public string ReadStory() => story.Write();

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? _injected : null;

    /// <summary>A reset or a restart ends the failure. The time since its injection goes on.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is ReplacementKind.Reset)
        {
            clock.Pace.End();
            _injected = _injected is { } injected ? injected with { End = injected.Start } : null;
        }
        else if (replacement.Saved.Find<Injected>() is { } saved)
        {
            Follow(saved with { End = saved.Start });
        }
    }

    private void Follow(Injected injected)
    {
        _injected = injected;
        sweep.FailedClusters.Follow(cluster.Value, this);
    }

    private void KeepRealTime(SweepFailure failure)
    {
        var pause = failure.Duration > LatePause ? LatePause : RunName.RealPause;
        KeepRealTime(failure.CausesRetries ? failure.Duration + pause : failure.Duration);
    }

    private void KeepRealTime(TimeSpan span)
    {
        if (sweep.IsRealTime)
        {
            clock.Pace.KeepFor(span);
        }
    }

    private sealed record Injected(SweepFailure Failure, TimeSpan Start, TimeSpan End, long EarlierRequests);
}
