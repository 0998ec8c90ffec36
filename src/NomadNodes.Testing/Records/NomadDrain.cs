namespace NomadNodes.Testing.Records;

/// <summary>A drain that has not ended, and what it waits for.</summary>
public sealed record NomadDrain
{
    /// <summary>Gets the ID of the node.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the name of the node.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the time at which the remaining allocations are stopped, or null if there is no deadline.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>Gets whether only the deadline or a change of the cluster ends the drain.</summary>
    public bool Stuck { get; init; }

    /// <summary>Gets one reason for each task group that holds up the drain.</summary>
    public IReadOnlyList<string> WaitsFor { get; init; } = [];

    /// <summary>Returns the node and the reasons in one line.</summary>
    public override string ToString() => $"The drain of {Name} waits for {string.Join("; ", WaitsFor)}.";
}
