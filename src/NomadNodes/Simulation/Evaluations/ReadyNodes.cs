using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>The ready nodes. Later versions are compared with them to find new room.</summary>
internal sealed class ReadyNodes
{
    private readonly Dictionary<UuidKey, Node> _known = [];

    // The last usable version of each node that is not usable at present, and the index at which that ended.
    private readonly Dictionary<UuidKey, (Node Node, ulong Until)> _lastUsable = [];

    public void Reset(Snapshot snapshot)
    {
        _known.Clear();
        _lastUsable.Clear();
        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            Check(key, row.Record, snapshot.Index);
        }
    }

    /// <summary>
    /// Returns a node that has become usable or may offer more than before, and otherwise null. Nomad: a node that becomes ready counts
    /// even if it is ineligible.
    /// </summary>
    /// <param name="index">The index of the state that has this version of the node.</param>
    public NodeOffer? Check(UuidKey id, Node? node, ulong index)
    {
        _known.Remove(id, out var known);
        if (node is null)
        {
            _lastUsable.Remove(id);
            return null;
        }

        if (node.Status == NodeStatus.Ready)
        {
            _known[id] = node;
        }

        var wasUsable = known is not null && CandidateNodes.IsUsable(known);
        if (!CandidateNodes.IsUsable(node))
        {
            if (wasUsable)
            {
                _lastUsable[id] = (known!, index - 1);
            }

            return known is null && node.Status == NodeStatus.Ready ? NodeOffer.Familiar(node) : null;
        }

        if (!wasUsable)
        {
            var isBack = _lastUsable.Remove(id, out var last) && OffersTheSame(last.Node, node);
            return new NodeOffer(node, isBack ? last.Until : 0);
        }

        if (!OffersTheSame(known!, node))
        {
            return new NodeOffer(node, JudgedUntil: 0);
        }

        return ReferenceEquals(known!.Drivers, node.Drivers) ? null : NodeOffer.Familiar(node);
    }

    // Collections are compared by reference. A registration replaces them, and Nomad wakes blocked evaluations for each registration.
    // The health of drivers is left out, because it does not change the class of a real node.
    private static bool OffersTheSame(Node known, Node node) =>
        known.ComputedClass == node.ComputedClass
        && known.NodeMaxAllocs == node.NodeMaxAllocs
        && known.NodeResources == node.NodeResources
        && known.ReservedResources == node.ReservedResources
        && ReferenceEquals(known.Attributes, node.Attributes)
        && ReferenceEquals(known.Meta, node.Meta)
        && ReferenceEquals(known.HostVolumes, node.HostVolumes);
}

/// <summary>A node that may have room for a blocked evaluation.</summary>
/// <param name="JudgedUntil">Attempts up to this index have judged the class by this node too, and not only by others.</param>
internal readonly record struct NodeOffer(Node Node, ulong JudgedUntil)
{
    /// <summary>Creates the offer of a node for which the known result of its class decides.</summary>
    public static NodeOffer Familiar(Node node) => new(node, ulong.MaxValue);
}
