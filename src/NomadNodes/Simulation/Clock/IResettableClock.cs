namespace NomadNodes.Simulation;

/// <summary>The part of the cluster's clock that resets and snapshots use.</summary>
internal interface IResettableClock
{
    /// <summary>Gets the time that a reset would set, for data that is created before the reset.</summary>
    TimeProvider ResetTime();

    /// <summary>Restores the clock of the server's settings.</summary>
    void Reset();

    DateTimeOffset Now { get; }

    /// <summary>Gets the time of a manual clock, or null if the clock is running.</summary>
    DateTimeOffset? ManualTime { get; }

    /// <summary>
    /// Sets a manual clock to a time, which can be in the past. Returns false and does nothing if the clock is running or the time is null.
    /// </summary>
    bool ReturnTo(DateTimeOffset? time);
}
