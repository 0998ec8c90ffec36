namespace NomadNodes.Simulation;

/// <summary>A timer on the cluster's clock that also fires if that clock stands still for a span of real time.</summary>
internal sealed class StandstillTimer : ITimer
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(250);

    private readonly Lock _lock = new();
    private readonly ITimer _onClock;
    private readonly ITimer _looks;
    private (TimeSpan Cluster, long Real) _lastMove;

    /// <param name="fire">Is called at each look after that span, until the timer is disposed.</param>
    public StandstillTimer(ITimer onClock, SimulatedClock clock, TimeSpan span, Action fire)
    {
        _onClock = onClock;
        _lastMove = (clock.Elapsed, clock.Real.GetTimestamp());
        _looks = clock.Real.CreateTimer(Look, state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _looks.Change(span < LookInterval ? span : LookInterval, LookInterval);

        void Look(object? _)
        {
            var left = span - StandstillOf(clock);
            if (left <= TimeSpan.Zero)
            {
                fire();
            }
            else if (left < LookInterval)
            {
                // A short wait must not last until the next regular look, by which its client can have timed out.
                _looks?.Change(left, LookInterval);
            }
        }
    }

    public bool Change(TimeSpan dueTime, TimeSpan period) => _onClock.Change(dueTime, period);

    public void Dispose()
    {
        _looks.Dispose();
        _onClock.Dispose();
    }

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    private TimeSpan StandstillOf(SimulatedClock clock)
    {
        var elapsed = clock.Elapsed;
        lock (_lock)
        {
            if (elapsed != _lastMove.Cluster)
            {
                _lastMove = (elapsed, clock.Real.GetTimestamp());
            }

            return clock.Real.GetElapsedTime(_lastMove.Real);
        }
    }
}
