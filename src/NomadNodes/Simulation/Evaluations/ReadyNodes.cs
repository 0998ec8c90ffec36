using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>The ready nodes. Later versions are compared with them to find new room.</summary>
internal sealed class ReadyNodes
{
    private readonly Dictionary<UuidKey, Node> _known = [];

    public void Reset(Snapshot snapshot)
    {
        _known.Clear();
        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            Check(key, row.Record);
        }
    }

    /// <summary>
    /// Returns a node that has become usable or may offer more than before, and otherwise null. Nomad: a node that becomes ready counts
    /// even if it is ineligible.
    /// </summary>
    public Node? Check(UuidKey id, Node? node)
    {
        if (node is not { Status: NodeStatus.Ready })
        {
            _known.Remove(id);
            return null;
        }

        var mayHaveRoom = !_known.TryGetValue(id, out var known) || (CandidateNodes.IsUsable(node) && !OffersTheSame(known, node));
        _known[id] = node;
        return mayHaveRoom ? node : null;
    }

    // Collections are compared by reference. A registration replaces them, and Nomad wakes blocked evaluations for each registration.
    private static bool OffersTheSame(Node known, Node node) =>
        CandidateNodes.IsUsable(known)
        && known.ComputedClass == node.ComputedClass
        && known.NodeMaxAllocs == node.NodeMaxAllocs
        && known.NodeResources == node.NodeResources
        && known.ReservedResources == node.ReservedResources
        && ReferenceEquals(known.Attributes, node.Attributes)
        && ReferenceEquals(known.Meta, node.Meta)
        && ReferenceEquals(known.Drivers, node.Drivers)
        && ReferenceEquals(known.HostVolumes, node.HostVolumes);
}
