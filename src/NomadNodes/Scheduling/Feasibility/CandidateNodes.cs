using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The usable nodes in the datacenters and the node pool of a job, before constraints are evaluated.</summary>
internal sealed class CandidateNodes
{
    private readonly Dictionary<string, long> _perDatacenter = [];
    private readonly UuidKey[] _keys;

    /// <param name="job">The job.</param>
    /// <param name="nodes">All nodes, ordered by ID.</param>
    internal CandidateNodes(Job job, IEnumerable<KnownNode> nodes)
    {
        Nodes = [.. nodes.Where(known => IsCandidate(job, known.Node))];
        _keys = Array.ConvertAll(Nodes, known => known.Key);
        foreach (var known in Nodes)
        {
            var node = known.Node;
            _perDatacenter[node.Datacenter] = _perDatacenter.GetValueOrDefault(node.Datacenter) + 1;
        }
    }

    internal KnownNode[] Nodes { get; }

    /// <summary>Gets for each node the index of the first node with the same <see cref="KnownNode.Kind"/>.</summary>
    internal int[] Kinds => field ??= FindKinds();

    internal IReadOnlyDictionary<string, long> PerDatacenter => _perDatacenter;

    internal static bool IsCandidate(Job job, Node node) => IsUsable(node) && job.Reaches(node);

    /// <summary>Nomad: a usable node is ready, eligible and not draining.</summary>
    internal static bool IsUsable(Node node) =>
        node is { Status: NodeStatus.Ready, DrainStrategy: null, SchedulingEligibility: NodeEligibility.Eligible };

    /// <summary>Gets the index of a node in <see cref="Nodes"/>, or null if it is not a candidate.</summary>
    internal int? IndexOf(string nodeId) =>
        UuidKey.OfOrNull(nodeId) is { } key && _keys.AsSpan().BinarySearch(key) is >= 0 and var index ? index : null;

    private int[] FindKinds()
    {
        var kinds = new int[Nodes.Length];
        var firstOfKind = new Dictionary<string, int>();
        for (var i = 0; i < Nodes.Length; i++)
        {
            kinds[i] = firstOfKind.TryAdd(Nodes[i].Kind, i) ? i : firstOfKind[Nodes[i].Kind];
        }

        return kinds;
    }
}

/// <summary>A stored node with the values that are the same for all evaluations.</summary>
internal sealed class KnownNode(Node node)
{
    internal Node Node => node;

    internal UuidKey Key { get; } = UuidKey.Of(node.ID);

    internal NodeCapacity Capacity => field ??= new NodeCapacity(node);

    /// <summary>Gets a text that is the same for nodes with the same computed class and the same usable drivers.</summary>
    internal string Kind => field ??= node.ComputedClass.Length == 0
        ? node.ID
        : string.Concat(Drivers.On(node).Prepend(node.ComputedClass).Select(name => $"{name.Length}={name}"));

    /// <summary>Gets or sets the usage by the stored allocations, or null if it is not known. Plans must not change it.</summary>
    internal NodeUsage? Usage { get; set; }
}
