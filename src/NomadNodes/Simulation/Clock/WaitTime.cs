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

    public override long TimestampFrequency => clock.TimestampFrequency;

    public override long GetTimestamp() => clock.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => clock.GetUtcNow();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        (Waits is ClockWaits.Virtual ? clock : clock.Real).CreateTimer(callback, state, dueTime, period);

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restart ? new SavedWaits(Waits) : null;

    public void OnReplaced(Replacement replacement) => Waits =
        replacement.Saved.Find<SavedWaits>()?.Waits ?? (replacement.Kind is ReplacementKind.Reset ? settings.Clock.Waits : Waits);
}

/// <summary>The time of blocking queries after a restart or a reset.</summary>
internal sealed record SavedWaits(ClockWaits? Waits);
