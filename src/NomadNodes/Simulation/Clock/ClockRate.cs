using NomadNodes.Settings;

namespace NomadNodes.Simulation;

/// <summary>
/// Describes how the cluster's time depends on real time since the last change. It is immutable, so the time can be read without a lock.
/// Time is counted in ticks, which never decrease, and shown as a date, which only a reset can set back.
/// </summary>
internal sealed record ClockRate
{
    public required ClockMode Mode { get; init; }

    /// <summary>Gets the speed of a scaled clock. In other modes, it is stored for the next change.</summary>
    public required double Scale { get; init; }

    /// <summary>Gets whether the clock is held, in any mode, while it is being advanced.</summary>
    public bool IsHeld { get; init; }

    /// <summary>Gets whether a scaled clock runs no faster than real time.</summary>
    public bool IsPaced { get; init; }

    /// <summary>Gets the real time of the last change.</summary>
    public required long RealTicks { get; init; }

    /// <summary>Gets the clock's ticks at that time.</summary>
    public required long Ticks { get; init; }

    /// <summary>Gets the date at that time. For a running real clock, the difference to the real date is used instead.</summary>
    public required DateTimeOffset Utc { get; init; }

    public TimeSpan AheadOfReal { get; init; }

    public bool StandsStill => IsHeld || Mode is ClockMode.Manual;

    /// <summary>Gets whether the clock shows the date of the system, which can be corrected, or change while the machine sleeps.</summary>
    public bool ShowsRealDate => Mode is ClockMode.Real && !IsHeld;

    private double Speed => IsPaced ? Math.Min(Scale, 1) : Scale;

    public long TicksAt(long realTicks)
    {
        if (StandsStill)
        {
            return Ticks;
        }

        var passed = realTicks - RealTicks;
        return Ticks + (Mode is ClockMode.Scaled ? (long)(passed * Speed) : passed);
    }

    /// <summary>Gets the real time until the clock reaches a later time. The clock must be running.</summary>
    public TimeSpan RealTimeUntil(long ticks, long realTicks)
    {
        var ahead = ticks - TicksAt(realTicks);
        return TimeSpan.FromTicks(Mode is ClockMode.Scaled ? (long)Math.Min(ahead / Speed, TimeSpan.MaxValue.Ticks / 2) : ahead);
    }
}
