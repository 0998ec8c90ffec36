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

    /// <summary>Gets what is new about a node. Nomad: a node that becomes ready counts even if it is ineligible.</summary>
    public NodeNews Check(UuidKey id, Node? node)
    {
        if (node is not { Status: NodeStatus.Ready })
        {
            _known.Remove(id);
            return NodeNews.None;
        }

        var news = _known.TryGetValue(id, out var known) ? Compare(known, node) : NodeNews.Offer;
        _known[id] = node;
        return news;
    }

    private static NodeNews Compare(Node known, Node node)
    {
        if (!CandidateNodes.IsUsable(node))
        {
            return NodeNews.None;
        }

        if (!OffersTheSame(known, node))
        {
            return NodeNews.Offer;
        }

        return ReferenceEquals(known.Drivers, node.Drivers) ? NodeNews.None : NodeNews.DriverHealth;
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
        && ReferenceEquals(known.HostVolumes, node.HostVolumes);
}

internal enum NodeNews
{
    None,

    /// <summary>Only the health of a driver has changed, which leaves the node in its class.</summary>
    DriverHealth,

    /// <summary>The node has become usable, or may offer more than before.</summary>
    Offer,
}
