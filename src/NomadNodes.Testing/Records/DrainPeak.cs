namespace NomadNodes.Testing.Records;

/// <summary>The first time at which the most nodes drained at once.</summary>
public sealed record DrainPeak
{
    /// <summary>Gets the node pool whose nodes are counted, or null.</summary>
    public string? NodePool { get; init; }

    /// <summary>Gets the datacenter whose nodes are counted, or null.</summary>
    public string? Datacenter { get; init; }

    /// <summary>Gets the number of draining nodes.</summary>
    public int Count { get; init; }

    /// <summary>Gets the index of the write that reached this number.</summary>
    public ulong Index { get; init; }

    /// <summary>Gets the cluster's time of that write.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets the starts of up to 20 of these drains.</summary>
    public IReadOnlyList<HistoryChange> Drains { get; init; } = [];
}
