using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Lets the agents of purged and collected nodes join again.</summary>
internal static class PurgedAgents
{
    /// <summary>
    /// Records that an agent has lost its node. The agent of a node that was reported as down has exited. The local client always joins
    /// again, by itself.
    /// </summary>
    public static void Remember(WriteTransaction write, Node node, NodeAgentStates states, CurrentMode mode)
    {
        var id = UuidKey.Of(node.ID);
        var hasExited = node.Status == NodeStatus.Down && NodeStatusRules.MissedHeartbeatAt(node) is null;
        if (!mode.RejoinAfterPurge || hasExited || id == LocalClients.IdOf(write.Identity.ServerId))
        {
            return;
        }

        if (states.Of(id).Phase is AgentPhase.Off off)
        {
            KeepForNextStart(node, off, states);
            return;
        }

        // Nomad: a client that has had allocations is back at once, and any other with its next heartbeat.
        var noticesAtOnce = !write.AllocsOnNode(id).IsEmpty && !mode.ApiVersion.Has(VersionRules.PurgeIsNoticedOnlyByHeartbeat);
        states.RecordLoss(id);
        states.SetPhase(id, new AgentPhase.Purged(node, write.Now.ToDateTimeOffset(), noticesAtOnce));
    }

    /// <summary>
    /// Records that the garbage collection removes a node. A machine that is off can start with any settings, and a silent agent acts as
    /// after a purge.
    /// </summary>
    public static void RememberCollected(WriteTransaction write, Node node, NodeAgentStates states, CurrentMode mode)
    {
        var agent = states.Of(UuidKey.Of(node.ID));
        if (agent.Phase is AgentPhase.Off off && UuidKey.Of(node.ID) != LocalClients.IdOf(write.Identity.ServerId))
        {
            KeepForNextStart(node, off, states);
        }
        else if (agent.IsSilenced)
        {
            Remember(write, node, states, mode);
        }
    }

    /// <summary>
    /// Registers the node of an agent that has noticed its purge. Returns the index, or null if there is no such agent. Nomad: it is a
    /// new node without a drain and is ready at once, but has the eligibility that the agent last heard of. A simulated agent always knows
    /// the latest one.
    /// </summary>
    public static ulong? Rejoin(WriteTransaction write, UuidKey id, NodeAgentStates states, NodeEvaluations evaluations)
    {
        if (states.Of(id) is not { Silent: false, Phase: AgentPhase.Purged purged } || write.Nodes.Find(id) is not null)
        {
            return null;
        }

        var node = states.Of(id).Metadata?.ApplyTo(purged.Node) ?? purged.Node;
        var changed = NodeRegistration.Register(write, node with { Status = NodeStatus.Ready });
        var index = write.Index;
        if (changed is not null)
        {
            evaluations.Create(write, changed, index);
        }

        states.RecordHeartbeat(id);
        return index;
    }

    private static void KeepForNextStart(Node node, AgentPhase.Off off, NodeAgentStates states) =>
        states.SetPhase(UuidKey.Of(node.ID), off with { PurgedNode = off.Boot is null ? node : null });
}
