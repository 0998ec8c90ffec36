using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The data that the placements of all groups in an evaluation share.</summary>
internal sealed class PlacementContext
{
    private readonly CandidateNodes _candidates;
    private readonly int[] _indexByPosition;
    private readonly int[] _positionByIndex;
    private readonly PlacementNode?[] _byPosition;
    private readonly Func<Node, NodeUsage> _usage;
    private readonly List<PlacementNode> _changes = [];

    /// <remarks>
    /// <paramref name="random"/>: shuffles the nodes, because the first one of several equal nodes is selected. <paramref name="usage"/>:
    /// gets the used resources of a node, without the allocations that the plan stops.
    /// </remarks>
    internal PlacementContext(
        Job job,
        CandidateNodes candidates,
        Random random,
        SchedulerConfiguration configuration,
        JobPresence presence,
        Func<string, Node?> findNode,
        Func<Node, NodeUsage> usage)
    {
        Job = job;
        Configuration = configuration;
        Presence = presence;
        FindNode = findNode;
        Feasibility = new JobFeasibility(job);
        (_candidates, _usage) = (candidates, usage);
        var order = _indexByPosition = Enumerable.Range(0, candidates.Nodes.Length).ToArray();
        random.Shuffle(order);
        (_byPosition, _positionByIndex) = (new PlacementNode?[order.Length], new int[order.Length]);
        for (var position = 0; position < order.Length; position++)
        {
            _positionByIndex[order[position]] = position;
        }

        var poolName = job.Type is JobType.System or JobType.Sysbatch ? "" : job.NodePool;
        Pool = new PlacementPool(poolName, Count, candidates.PerDatacenter);
    }

    internal Job Job { get; }

    internal SchedulerConfiguration Configuration { get; }

    internal JobPresence Presence { get; }

    internal Func<string, Node?> FindNode { get; }

    internal JobFeasibility Feasibility { get; }

    /// <summary>Gets the number of candidates. Their positions are their shuffled order.</summary>
    internal int Count => _byPosition.Length;

    internal IEnumerable<PlacementNode> Nodes => Enumerable.Range(0, Count).Select(NodeAt);

    /// <summary>Gets the nodes whose usage the plan has changed, with one entry for each change.</summary>
    internal IReadOnlyList<PlacementNode> Changes => _changes;

    internal PlacementPool Pool { get; }

    /// <summary>Returns null if the node is not a candidate.</summary>
    internal PlacementNode? Candidate(string nodeId) => _candidates.IndexOf(nodeId) is { } index ? NodeAt(_positionByIndex[index]) : null;

    internal PlacementNode NodeAt(int position) => _byPosition[position] ??= new(KnownAt(position), position, _usage, _changes);

    internal KnownNode KnownAt(int position) => _candidates.Nodes[_indexByPosition[position]];

    /// <summary>Gets the stored usage of a node, or null if the job or the plan may concern the node.</summary>
    internal NodeUsage? UntouchedUsageAt(int position) =>
        _byPosition[position] is null && KnownAt(position) is var known ? known.Usage ??= _usage(known.Node) : null;

    /// <summary>Gets a number below the count of nodes that is the same for nodes of one <see cref="KnownNode.Kind"/>.</summary>
    internal int KindAt(int position) => _candidates.Kinds[_indexByPosition[position]];
}

/// <summary>The counts of the candidate nodes in the metrics.</summary>
/// <remarks><paramref name="Name"/>: the name of the node pool. Nomad: it is empty for system and sysbatch jobs.</remarks>
internal sealed record PlacementPool(string Name, long Nodes, IReadOnlyDictionary<string, long> PerDatacenter);

/// <summary>A node with its usage after the changes of the plan.</summary>
/// <param name="known">The stored node.</param>
/// <param name="position">The position among the shuffled candidates.</param>
/// <param name="load">Calculates the usage of the node.</param>
/// <param name="changes">Receives the node after each change of its usage.</param>
internal sealed class PlacementNode(KnownNode known, int position, Func<Node, NodeUsage> load, List<PlacementNode> changes)
{
    private NodeUsage? _usage;
    private bool _isChanged;

    internal Node Node => known.Node;

    internal int Position => position;

    internal NodeCapacity Capacity => known.Capacity;

    /// <summary>Gets whether the job has allocations on the node. A plan does not affect other nodes.</summary>
    internal bool IsInvolved { get; private set; }

    /// <summary>Gets the used resources. Until the plan changes them, they are those that all evaluations share.</summary>
    internal NodeUsage Usage => _usage ??= _isChanged ? load(Node) : known.Usage ??= load(Node);

    /// <summary>Records that the job has an allocation on the node.</summary>
    internal void Involve() => IsInvolved = true;

    /// <summary>Records that the plan changes the usage, so that it cannot be shared.</summary>
    internal void Detach()
    {
        if (!_isChanged)
        {
            (_isChanged, _usage) = (true, _usage?.Copy());
        }
    }

    /// <summary>Creates a copy without some allocations. Its changes do not affect the plan.</summary>
    internal PlacementNode Without(IEnumerable<Allocation> allocs)
    {
        var copy = new PlacementNode(known, position, load, []) { _isChanged = true, _usage = Usage.Copy() };
        foreach (var alloc in allocs)
        {
            copy.Free(alloc);
        }

        return copy;
    }

    /// <summary>Adds an allocation that the plan places.</summary>
    internal void Place(Allocation alloc)
    {
        Involve();
        Detach();
        Usage.Add(alloc);
        changes.Add(this);
    }

    /// <summary>Removes an allocation that the plan stops.</summary>
    internal void Free(Allocation alloc)
    {
        Detach();
        _usage?.Remove(alloc);
        changes.Add(this);
    }

    /// <summary>Adds an allocation again that the plan no longer stops.</summary>
    internal void Restore(Allocation alloc)
    {
        Detach();
        _usage?.Add(alloc);
        changes.Add(this);
    }
}
