namespace NomadNodes.Simulation;

/// <summary>
/// Keeps the cluster's clock from going faster than real time for a while, in every mode, so that a client's timeouts and pauses in real
/// time have their effect. This type is thread-safe.
/// </summary>
internal sealed class RealTimePace(SimulatedClock clock)
{
    // Requests that arrive during a long advance find the clock at most this far behind.
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private volatile Period? _period;

    /// <summary>Gets how far the clock can be advanced at once, or null if there is no limit.</summary>
    public TimeSpan? Allowed => _period is { } period
        ? TimeSpan.FromTicks(Math.Max(0, period.Start + clock.Real.GetElapsedTime(period.RealStart).Ticks - clock.GetTimestamp()))
        : null;

    /// <summary>Keeps the pace for a span from now, in place of any earlier span.</summary>
    public void KeepFor(TimeSpan span)
    {
        lock (_lock)
        {
            _period?.End.Dispose();
            clock.SetPaced(true);
            _period = new Period(clock.GetTimestamp(), clock.Real.GetTimestamp(), clock.Schedule(span, End));
        }
    }

    public void End()
    {
        lock (_lock)
        {
            if (_period is { } period)
            {
                _period = null;
                period.End.Dispose();
                clock.SetPaced(false);
            }
        }
    }

    /// <summary>Returns the timestamp that an advance can reach next. If that is before its target, the method waits a little.</summary>
    public async ValueTask<long> LimitAsync(long target, CancellationToken cancellation)
    {
        if (Limit() < target)
        {
            await Task.Delay(Slice, clock.Real, cancellation);
        }

        return Limit();

        long Limit() => Allowed is { } allowed ? Math.Min(target, clock.GetTimestamp() + allowed.Ticks) : target;
    }

    private sealed record Period(long Start, long RealStart, DueEntry End);
}
