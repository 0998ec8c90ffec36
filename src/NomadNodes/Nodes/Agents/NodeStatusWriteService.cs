using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Changes the status of a node inside a write, with the evaluations that this requires.</summary>
internal sealed class NodeStatusWriteService(NodeAgentStates states, NodeEvaluations evaluations)
{
    /// <summary>Handles a missed heartbeat. Returns the index of the write, or 0 if none was due.</summary>
    public Outcome<ulong> Expire(WriteTransaction write, UuidKey id)
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return Missing(id);
        }

        var index = write.Index + 1;
        if (NodeStatusRules.Expire(node, write.AllocsOnNode(id), index, write.Now) is not { } changed)
        {
            return 0ul;
        }

        return Put(write, node, changed);
    }

    /// <summary>Handles a reported status. Returns the index of the write, or 0 if nothing changed.</summary>
    public Outcome<ulong> Report(WriteTransaction write, UuidKey id, string status)
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return Missing(id);
        }

        if (NodeStatusRules.IsDownAgain(node, status))
        {
            return evaluations.Create(write, node, nodeModifyIndex: 0).Index;
        }

        if (NodeStatusRules.MustStayInitializing(node, status, write.AllocsOnNode(id)))
        {
            states.RecordHeartbeat(id);
            return 0ul;
        }

        var index = write.Index + 1;
        if (NodeStatusRules.Apply(node, status, index, write.Now) is not { } changed)
        {
            return 0ul;
        }

        // This heartbeat leaves a disconnected node initializing, so its agent must send another.
        if (changed.Status != status)
        {
            states.RecordHeartbeat(id);
        }

        return Put(write, node, changed);
    }

    /// <summary>Gets the error for an agent whose node the servers do not know.</summary>
    public ApiError Missing(UuidKey id) =>
        states.Of(id).Phase is AgentPhase.Booting ? NodeAgentErrors.NodeBooting : NodeAgentErrors.NodeNotFound;

    private ulong Put(WriteTransaction write, Node before, Node changed)
    {
        var index = write.NextIndex();
        NodeChange.Put(write, changed, EventType.NodeStreamEvent);
        if (NodeStatusRules.RequiresEvaluations(before, changed))
        {
            evaluations.Create(write, changed, index);
        }

        return index;
    }
}
