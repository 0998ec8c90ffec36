namespace NomadNodes.Testing.Records;

/// <summary>The settings of a drain in progress.</summary>
public sealed record NomadDrainStrategy
{
    /// <summary>Gets the deadline in nanoseconds. 0 means no deadline, and a negative value forces the drain.</summary>
    public long Deadline { get; init; }

    /// <summary>Gets whether allocations of system jobs keep running.</summary>
    public bool IgnoreSystemJobs { get; init; }

    /// <summary>Gets the time at which remaining allocations are stopped, or null if there is no deadline.</summary>
    public DateTimeOffset? ForceDeadline { get; init; }

    /// <summary>Gets the time at which the drain started.</summary>
    public DateTimeOffset StartedAt { get; init; }
}
