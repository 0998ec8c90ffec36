using NomadNodes.Model;

namespace NomadNodes.Emulator.History;

/// <summary>
/// The highest number of nodes that were in a state at once, such as a drain: in the cluster, in each node pool and in each datacenter.
/// </summary>
internal sealed class NodePeaks
{
    // A failed check lists at most this many nodes of a peak. Copying all nodes at each new peak would take quadratic time.
    private const int MaxShown = 20;

    private readonly Scope _cluster = new(null, null);
    private readonly Dictionary<string, Scope> _pools = [];
    private readonly Dictionary<string, Scope> _datacenters = [];

    /// <summary>Gets the peaks of the cluster, the pools and the datacenters. Places without such nodes have none.</summary>
    public IEnumerable<DrainPeak> All =>
        Sorted(_pools).Prepend(_cluster).Concat(Sorted(_datacenters)).Select(scope => scope.Peak).OfType<DrainPeak>();

    /// <summary>Gets the changes from which some of the present nodes count.</summary>
    public IReadOnlyList<HistoryChange> OpenStarts() => _cluster.Shown();

    /// <param name="after">The node if it is in the state after the change, and otherwise null.</param>
    /// <param name="change">The change from which the node counts, if it has not before.</param>
    public void Record(Node? before, Node? after, HistoryChange change)
    {
        var start = _cluster.Open.GetValueOrDefault(change.ID) ?? change;
        foreach (var scope in ScopesOf(_cluster.Open.ContainsKey(change.ID) ? before : null))
        {
            scope.Open.Remove(change.ID);
        }

        foreach (var scope in ScopesOf(after))
        {
            scope.Open[change.ID] = start;
            if (scope.Open.Count > (scope.Peak?.Count ?? 0))
            {
                scope.Peak = new DrainPeak(scope.Pool, scope.Datacenter, scope.Open.Count, change.Index, change.Time, scope.Shown());
            }
        }
    }

    /// <summary>Forgets the present nodes and keeps the peaks, because the state was replaced.</summary>
    public void ForgetOpen()
    {
        foreach (var scope in _pools.Values.Concat(_datacenters.Values).Append(_cluster))
        {
            scope.Open.Clear();
        }
    }

    private static IEnumerable<Scope> Sorted(Dictionary<string, Scope> scopes) =>
        scopes.OrderBy(scope => scope.Key, StringComparer.Ordinal).Select(scope => scope.Value);

    private Scope[] ScopesOf(Node? node) => node is null ? [] :
    [
        _cluster,
        _pools[node.NodePool] = _pools.GetValueOrDefault(node.NodePool) ?? new Scope(node.NodePool, null),
        _datacenters[node.Datacenter] = _datacenters.GetValueOrDefault(node.Datacenter) ?? new Scope(null, node.Datacenter),
    ];

    private sealed record Scope(string? Pool, string? Datacenter)
    {
        public Dictionary<string, HistoryChange> Open { get; } = [];

        public DrainPeak? Peak { get; set; }

        public IReadOnlyList<HistoryChange> Shown() => [.. Open.Values.Take(MaxShown).OrderBy(start => start.Index)];
    }
}

/// <summary>The first time at which the most nodes drained at once.</summary>
/// <param name="NodePool">The pool whose nodes are counted, or null.</param>
/// <param name="Datacenter">The datacenter whose nodes are counted, or null.</param>
/// <param name="Count">The number of draining nodes.</param>
/// <param name="Index">The index of the write that reached this number.</param>
/// <param name="Time">The time of that write.</param>
/// <param name="Drains">The starts of up to 20 of these drains.</param>
internal sealed record DrainPeak(
    string? NodePool, string? Datacenter, int Count, ulong Index, DateTimeOffset Time, IReadOnlyList<HistoryChange> Drains);
