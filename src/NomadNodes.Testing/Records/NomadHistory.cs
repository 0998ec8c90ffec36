namespace NomadNodes.Testing.Records;

/// <summary>What has happened in the cluster since the start, the last reset or the last clearing of the history.</summary>
public sealed record NomadHistory
{
    /// <summary>Gets the highest number of nodes that drained at once.</summary>
    public int MostDraining { get; init; }

    /// <summary>Gets the same number for each node pool that had a drain.</summary>
    public IReadOnlyDictionary<string, int> MostDrainingByPool { get; init; } = new Dictionary<string, int>();

    /// <summary>Gets the same number for each datacenter that had a drain.</summary>
    public IReadOnlyDictionary<string, int> MostDrainingByDatacenter { get; init; } = new Dictionary<string, int>();

    /// <summary>Gets the index of the state with which the history begins.</summary>
    public ulong SinceIndex { get; init; }

    /// <summary>Gets the cluster's time at which the history begins.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>Gets when these numbers were reached: in the cluster, in each pool and in each datacenter.</summary>
    public IReadOnlyList<DrainPeak> Peaks { get; init; } = [];

    /// <summary>Gets the task groups.</summary>
    public IReadOnlyList<GroupHistory> Groups { get; init; } = [];

    /// <summary>Gets the number of groups that were forgotten after their job was removed.</summary>
    public long DroppedGroups { get; init; }

    /// <summary>Gets the newest changes of nodes and node pools, oldest first.</summary>
    public IReadOnlyList<HistoryChange> Changes { get; init; } = [];

    /// <summary>Gets the number of older changes that did not fit into the setting <c>History:Capacity</c>.</summary>
    public long Dropped { get; init; }
}
