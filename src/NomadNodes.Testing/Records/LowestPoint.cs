namespace NomadNodes.Testing.Records;

/// <summary>The first time at which the fewest allocations of a task group ran.</summary>
public sealed record LowestPoint
{
    /// <summary>Gets the index of the write.</summary>
    public ulong Index { get; init; }

    /// <summary>Gets the cluster's time of the write.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets the name of the node on which an allocation stopped. It is empty if the number never fell.</summary>
    public string Node { get; init; } = "";

    /// <summary>Gets the starts of up to 20 drains that were open.</summary>
    public IReadOnlyList<HistoryChange> Drains { get; init; } = [];

    /// <summary>Gets up to 20 changes that stopped the missing allocations: starts and ends of drains, and losses of nodes.</summary>
    public IReadOnlyList<HistoryChange> Causes { get; init; } = [];
}
