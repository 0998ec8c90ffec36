using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Stores a node that a write has changed. Nomad: every write except a registration stores a copy.</summary>
internal static class NodeChange
{
    /// <summary>Stores the node at the last index of the write and publishes an event.</summary>
    /// <param name="changed">The node after the change.</param>
    /// <param name="eventType">One of <see cref="EventType"/>.</param>
    public static void Put(WriteTransaction write, Node changed, string eventType)
    {
        var node = NodeCanonical.Copied(changed);
        write.Nodes.Put(node, write.Index);
        write.Events.Node(eventType, node);
    }
}
