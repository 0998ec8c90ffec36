using NomadNodes.Model;
using NomadNodes.Scheduling;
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

    /// <summary>Stores a node that its running agent sends again. Nomad: without a changed value, there are no evaluations.</summary>
    public static void Send(WriteTransaction write, Node known, Node sent, NodeEvaluations evaluations)
    {
        var index = write.NextIndex();
        var changed = sent with { ModifyIndex = index, StatusUpdatedAt = write.Now.UnixSeconds };
        Put(write, changed with { ComputedClass = ComputedClass.Of(changed) }, EventType.NodeRegistration);
        if (NodeDifference.RequiresEvaluations(known, changed))
        {
            evaluations.Create(write, changed, index);
        }
    }

    /// <summary>
    /// Adds events that the agent reports, and returns their index. Nomad: this changes the index of the nodes table, but not the
    /// ModifyIndex of the node.
    /// </summary>
    public static ulong AddEvents(WriteTransaction write, Node node, IReadOnlyList<NodeEvent> events)
    {
        var index = write.NextIndex();
        NodeEvent[] stamped =
            [.. events.Select(one => one with { CreateIndex = index, Timestamp = one.Timestamp.IsZero ? write.Now : one.Timestamp })];
        Put(write, node with { Events = NodeEvents.Append(node.Events, stamped) }, EventType.NodeStreamEvent);
        return index;
    }
}
