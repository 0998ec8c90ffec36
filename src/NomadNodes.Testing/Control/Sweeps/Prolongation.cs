using System.Diagnostics;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Testing.Control;

/// <summary>Lets the last RunUntilAsync of a run go on, so that the service can react to the failure.</summary>
/// <param name="order">The run.</param>
/// <param name="isRealTime">Whether its failure takes real time.</param>
/// <param name="isServiceRunning">Gets whether the service can still react.</param>
internal sealed class Prolongation(RunOrder order, bool isRealTime, Func<bool> isServiceRunning)
{
    private static readonly TimeSpan StepInRealTime = TimeSpan.FromMilliseconds(100);

    private volatile SeenFailure _failure = new(Injections: 0, Timestamp: 0);
    private int _untilCalls;
    private long _addedTicks;

    /// <inheritdoc cref="SweepOutcome.UntilCalls"/>
    public int UntilCalls => Volatile.Read(ref _untilCalls);

    /// <inheritdoc cref="SweepOutcome.HasEndedEarly"/>
    public bool HasEndedEarly { get; private set; }

    /// <inheritdoc cref="SweepOutcome.Reaction"/>
    public Reaction Reaction { get; private set; }

    // In the clean run, the service can end sooner than after a failure. So the test must bear the whole time there.
    private bool CanEnd => order.Name is not null && !isServiceRunning();

    /// <summary>Notes the real time at which the run has first seen its latest failure.</summary>
    public void NoteInjections(int count)
    {
        if (count > _failure.Injections)
        {
            _failure = new SeenFailure(count, Stopwatch.GetTimestamp());
        }
    }

    public void AddToLimit(TimeSpan time) => Interlocked.Add(ref _addedTicks, time.Ticks);

    /// <summary>Completes when the run hangs: after its limit, and the time that was added to it.</summary>
    public async Task WaitForLimitAsync(CancellationToken stop)
    {
        await Task.Delay(order.Limit, stop);
        while (Interlocked.Exchange(ref _addedTicks, 0) is > 0 and var added)
        {
            await Task.Delay(TimeSpan.FromTicks(added), stop);
        }
    }

    /// <summary>Goes on after a call of RunUntilAsync has met its condition.</summary>
    /// <param name="cluster">The cluster of the call.</param>
    /// <param name="goal">The call.</param>
    /// <param name="sinceFailure">The cluster's time since the failure, zero in a clean run, or null if no reaction is awaited.</param>
    /// <param name="stop">The token of the call.</param>
    public async Task RunAsync(ServerLink cluster, RunGoal goal, TimeSpan? sinceFailure, CancellationToken stop)
    {
        var isProlonged = Interlocked.Increment(ref _untilCalls) >= order.ProlongedCall;
        if (sinceFailure is not { } passed)
        {
            return;
        }

        var realStart = order.Name is null ? Stopwatch.GetTimestamp() : _failure.Timestamp;
        var needsRealTime = isRealTime && Stopwatch.GetElapsedTime(realStart) < RunVerdict.TimeToReact;
        if (!isProlonged)
        {
            HasEndedEarly |= passed < RunVerdict.TimeToReact || needsRealTime || UntilLastTimer(cluster, passed) > TimeSpan.Zero;
            return;
        }

        if (needsRealTime && order.Reaction >= Reaction.RealMinutes)
        {
            passed = await KeepRealTimeAsync(cluster, goal, passed, realStart, stop);
        }

        passed = await AdvanceAsync(cluster, goal, passed, RunVerdict.TimeToReact, stop);
        if (!CanEnd)
        {
            await AwaitTimersAsync(cluster, goal, passed, stop);
        }
    }

    private static TimeSpan UntilLastTimer(ServerLink cluster, TimeSpan passed)
    {
        var timers = cluster.Clock.Provider?.UntilTimers() ?? [];
        return timers.Where(delay => passed + delay <= RunVerdict.LongestTimeToReact).DefaultIfEmpty().Max();
    }

    /// <summary>Waits until two real minutes after the failure. The cluster's clock follows until its own two minutes are over.</summary>
    /// <returns>The cluster's time since the failure.</returns>
    private async Task<TimeSpan> KeepRealTimeAsync(
        ServerLink cluster, RunGoal goal, TimeSpan passed, long realStart, CancellationToken stop)
    {
        AddToLimit(RunVerdict.TimeToReact);
        var (passedAtStart, waited) = (passed, Stopwatch.StartNew());
        while (!CanEnd && Stopwatch.GetElapsedTime(realStart) is var real && real < RunVerdict.TimeToReact)
        {
            // The server keeps to real time for this long in any case.
            Reaction = real > RunName.RealPause ? Reaction.RealMinutes : Reaction;
            await Task.Delay(StepInRealTime, stop);
            var target = passedAtStart + waited.Elapsed;
            passed = await AdvanceAsync(cluster, goal, passed, target < RunVerdict.TimeToReact ? target : RunVerdict.TimeToReact, stop);
        }

        return passed;
    }

    /// <summary>Goes on until the timers that are set have fired once.</summary>
    private async Task AwaitTimersAsync(ServerLink cluster, RunGoal goal, TimeSpan passed, CancellationToken stop)
    {
        var span = order.WaitsLongest ? RunVerdict.LongestTimeToReact - passed : UntilLastTimer(cluster, passed);
        if (order.Reaction is Reaction.Timers && span > TimeSpan.Zero)
        {
            Reaction = Reaction.Timers;
            // Each tick of the service costs real time, and the limit was chosen for two minutes of them.
            AddToLimit(order.Limit * (span / RunVerdict.TimeToReact));
            await AdvanceAsync(cluster, goal, passed, passed + span, stop);
        }
    }

    /// <summary>Advances from one time since the failure to another, unless that has passed. Returns the later one.</summary>
    private async Task<TimeSpan> AdvanceAsync(ServerLink cluster, RunGoal goal, TimeSpan from, TimeSpan to, CancellationToken stop)
    {
        if (to > from && !CanEnd)
        {
            var reaction = new RunGoal(RunKind.Background, to - from, "the reaction of the service")
            {
                Pause = goal.Pause,
                EndsEarly = () => CanEnd,
            };
            await ClockRunner.TakeStepsAsync(cluster, reaction, stop);
        }

        return to > from ? to : from;
    }

    /// <param name="Injections">The number of injections so far.</param>
    /// <param name="Timestamp">The real time.</param>
    private sealed record SeenFailure(int Injections, long Timestamp);
}
