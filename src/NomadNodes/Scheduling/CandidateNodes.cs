using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The nodes in the datacenters and the node pool of a job, before constraints are evaluated.</summary>
internal sealed class CandidateNodes
{
    private readonly Dictionary<string, long> _perDatacenter = [];

    /// <remarks><paramref name="random"/>: shuffles the nodes, because the first one of several equal nodes is selected.</remarks>
    internal CandidateNodes(Job job, IEnumerable<Node> nodes, Random random)
    {
        var ready = new List<Node>();
        foreach (var node in nodes)
        {
            if (!IsCandidate(job, node))
            {
                continue;
            }

            ready.Add(node);
            _perDatacenter[node.Datacenter] = _perDatacenter.GetValueOrDefault(node.Datacenter) + 1;
        }

        Nodes = [.. ready];
        random.Shuffle(Nodes);
    }

    internal Node[] Nodes { get; }

    internal IReadOnlyDictionary<string, long> PerDatacenter => _perDatacenter;

    internal static bool IsCandidate(Job job, Node node) => IsUsable(node) && job.Reaches(node);

    /// <summary>Nomad: a usable node is ready, eligible and not draining.</summary>
    internal static bool IsUsable(Node node) =>
        node is { Status: NodeStatus.Ready, DrainStrategy: null, SchedulingEligibility: NodeEligibility.Eligible };
}
