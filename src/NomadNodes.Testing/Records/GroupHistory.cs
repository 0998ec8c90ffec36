namespace NomadNodes.Testing.Records;

/// <summary>The running allocations of a task group over time.</summary>
public sealed record GroupHistory
{
    /// <summary>Gets the namespace of the job.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>Gets the ID of the job.</summary>
    public string JobID { get; init; } = "";

    /// <summary>Gets the name of the group.</summary>
    public string TaskGroup { get; init; } = "";

    /// <summary>Gets the number of allocations that should run.</summary>
    public int Count { get; init; }

    /// <summary>Gets the number of allocations that run.</summary>
    public int Running { get; init; }

    /// <summary>Gets the fewest allocations that ran since the first time that all were running, or null if they never were.</summary>
    public int? Lowest { get; init; }

    /// <summary>Gets the first time at which so few ran, or null.</summary>
    public LowestPoint? LowestAt { get; init; }

    /// <summary>Gets for how long fewer allocations ran than should, since the first time that all were running.</summary>
    public TimeSpan TimeBelow { get; init; }
}
