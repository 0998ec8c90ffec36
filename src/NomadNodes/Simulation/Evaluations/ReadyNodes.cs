using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>The ready nodes. Later versions are compared with them to find new room.</summary>
internal sealed class ReadyNodes(NodeAgentStates agents)
{
    private readonly Dictionary<UuidKey, (Node Node, ulong SeenAt)> _known = [];

    public void Reset(Snapshot snapshot)
    {
        _known.Clear();
        foreach (var (key, _) in snapshot.Nodes.Rows)
        {
            Check(key, snapshot);
        }
    }

    /// <summary>
    /// Returns a node that has become usable or may offer more than before, and otherwise null. Nomad: a node that becomes ready counts
    /// even if it is ineligible.
    /// </summary>
    public Node? Check(UuidKey id, Snapshot snapshot)
    {
        if (snapshot.Nodes.Find(id)?.Record is not { Status: NodeStatus.Ready } node)
        {
            _known.Remove(id);
            return null;
        }

        var mayHaveRoom = !_known.TryGetValue(id, out var known)
            || (CandidateNodes.IsUsable(node) && (HasRestarted(id, known.SeenAt, snapshot) || !OffersTheSame(known.Node, node)));
        _known[id] = (node, snapshot.Index);
        return mayHaveRoom ? node : null;
    }

    // The state of an agent can be ahead of the snapshot.
    private bool HasRestarted(UuidKey id, ulong since, Snapshot snapshot) =>
        agents.Of(id).RestartIndex is var index && index > since && index <= snapshot.Index;

    // Nomad wakes blocked evaluations for each registration, so a new collection counts even if it has the same entries.
    private static bool OffersTheSame(Node known, Node node) =>
        CandidateNodes.IsUsable(known)
        && known.ComputedClass == node.ComputedClass
        && known.NodeMaxAllocs == node.NodeMaxAllocs
        && known.NodeResources == node.NodeResources
        && known.ReservedResources == node.ReservedResources
        && ReferenceEquals(known.Attributes, node.Attributes)
        && ReferenceEquals(known.Meta, node.Meta)
        && NodeDifference.HasSameDrivers(known, node)
        && ReferenceEquals(known.HostVolumes, node.HostVolumes);
}
