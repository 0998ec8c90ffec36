using System.Text.Json.Serialization;

namespace NomadNodes.Emulator.History;

/// <summary>The response of GET /_emulator/history.</summary>
/// <param name="SinceIndex">The index of the state with which the history begins.</param>
/// <param name="Since">The time at which it begins.</param>
/// <param name="Peaks">When the most nodes drained at once, and which: in the cluster, in each pool and in each datacenter.</param>
/// <param name="Groups">The task groups.</param>
/// <param name="DroppedGroups">The number of groups that were forgotten after their job was removed.</param>
/// <param name="Changes">The newest changes of nodes and node pools, oldest first.</param>
/// <param name="Dropped">The number of older changes that were dropped.</param>
internal sealed record HistoryView(
    ulong SinceIndex,
    DateTimeOffset Since,
    IReadOnlyList<DrainPeak> Peaks,
    IReadOnlyList<GroupView> Groups,
    long DroppedGroups,
    IReadOnlyList<HistoryChange> Changes,
    long Dropped)
{
    /// <summary>The highest number of nodes that drained at once.</summary>
    [JsonPropertyOrder(-1)]
    public int MostDraining => Peaks.Count == 0 ? 0 : Peaks[0].Count;

    /// <summary>The same for each node pool that had a drain.</summary>
    [JsonPropertyOrder(-1)]
    public IReadOnlyDictionary<string, int> MostDrainingByPool => CountsBy(peak => peak.NodePool);

    /// <summary>The same for each datacenter that had a drain.</summary>
    [JsonPropertyOrder(-1)]
    public IReadOnlyDictionary<string, int> MostDrainingByDatacenter => CountsBy(peak => peak.Datacenter);

    internal DrainEnds DrainEnds { get; init; } = DrainEnds.None;

    /// <summary>Gets the same as <see cref="Peaks"/> for the nodes that were unavailable.</summary>
    internal IReadOnlyList<DrainPeak> UnavailablePeaks { get; init; } = [];

    internal IReadOnlyList<Availability> Available { get; init; } = [];

    private Dictionary<string, int> CountsBy(Func<DrainPeak, string?> place) =>
        Peaks.Where(peak => place(peak) is not null).ToDictionary(peak => place(peak)!, peak => peak.Count);
}
