using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The data that the placements of all groups in an evaluation share.</summary>
internal sealed class PlacementContext
{
    private readonly Dictionary<string, PlacementNode> _byId = [];
    private readonly List<PlacementNode> _changes = [];

    /// <remarks><paramref name="usage"/>: gets the used resources of a node, without the allocations that the plan stops.</remarks>
    internal PlacementContext(
        Job job,
        CandidateNodes candidates,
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
        Nodes = Array.ConvertAll(candidates.Nodes, node => new PlacementNode(node, usage, _changes));
        foreach (var node in Nodes)
        {
            _byId[node.Node.ID] = node;
        }

        var poolName = job.Type is JobType.System or JobType.Sysbatch ? "" : job.NodePool;
        Pool = new PlacementPool(poolName, Nodes.Length, candidates.PerDatacenter);
    }

    internal Job Job { get; }

    internal SchedulerConfiguration Configuration { get; }

    internal JobPresence Presence { get; }

    internal Func<string, Node?> FindNode { get; }

    internal JobFeasibility Feasibility { get; }

    internal PlacementNode[] Nodes { get; }

    /// <summary>Gets the nodes whose usage the plan has changed, with one entry for each change.</summary>
    internal IReadOnlyList<PlacementNode> Changes => _changes;

    internal PlacementPool Pool { get; }

    /// <summary>Returns null if the node is not a candidate.</summary>
    internal PlacementNode? Candidate(string nodeId) => _byId.GetValueOrDefault(nodeId);
}

/// <summary>The counts of the candidate nodes in the metrics.</summary>
/// <remarks><paramref name="Name"/>: the name of the node pool. Nomad: it is empty for system and sysbatch jobs.</remarks>
internal sealed record PlacementPool(string Name, long Nodes, IReadOnlyDictionary<string, long> PerDatacenter);

/// <summary>A node with its usage after the changes of the plan.</summary>
/// <param name="node">The stored node.</param>
/// <param name="load">Calculates the usage of the node.</param>
/// <param name="changes">Receives the node after each change of its usage.</param>
internal sealed class PlacementNode(Node node, Func<Node, NodeUsage> load, List<PlacementNode> changes)
{
    private NodeUsage? _usage;

    internal Node Node => node;

    internal NodeCapacity Capacity => field ??= new NodeCapacity(node);

    /// <summary>Gets the used resources. They are calculated when they are first needed, and then updated.</summary>
    internal NodeUsage Usage => _usage ??= load(node);

    /// <summary>Adds an allocation that the plan places.</summary>
    internal void Place(Allocation alloc)
    {
        Usage.Add(alloc);
        changes.Add(this);
    }

    /// <summary>Removes an allocation that the plan stops.</summary>
    internal void Free(Allocation alloc)
    {
        _usage?.Remove(alloc);
        changes.Add(this);
    }

    /// <summary>Adds an allocation again that the plan no longer stops.</summary>
    internal void Restore(Allocation alloc)
    {
        _usage?.Add(alloc);
        changes.Add(this);
    }
}
