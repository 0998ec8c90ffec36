using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>The time of blocking queries. Each waits in real time or on the cluster's clock, as set when it began.</summary>
internal sealed class WaitTime(SimulatedClock clock, ServerSettings settings) : TimeProvider, IStatefulService
{
    private volatile ClockWaits _waits = settings.Clock.Waits;

    public ClockWaits Waits
    {
        get => _waits;
        set => _waits = value;
    }

    /// <summary>
    /// Gets or sets the shortest real time after which a virtual wait ends if the clock stands still, or null if it never does.
    /// </summary>
    public TimeSpan? RealTimeAfter { get; set; }

    public override long TimestampFrequency => clock.TimestampFrequency;

    public override long GetTimestamp() => clock.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (Waits is not ClockWaits.Virtual)
        {
            return clock.Real.CreateTimer(callback, state, dueTime, period);
        }

        var timer = clock.CreateTimer(callback, state, dueTime, period);
        return RealTimeAfter is { } shortest
            ? new StandstillTimer(timer, clock, dueTime > shortest ? dueTime : shortest, () => callback(state))
            : timer;
    }

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? new SavedWaits(Waits, RealTimeAfter) : null;

    public void OnReplaced(Replacement replacement)
    {
        var saved = replacement.Saved.Find<SavedWaits>();
        Waits = saved?.Waits ?? (replacement.Kind is ReplacementKind.Reset ? settings.Clock.Waits : Waits);
        RealTimeAfter = saved is null ? RealTimeAfter : saved.RealTimeAfter;
    }
}

/// <summary>The time of blocking queries after a restart or a reset.</summary>
internal sealed record SavedWaits(ClockWaits? Waits, TimeSpan? RealTimeAfter = null);
