using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Lets the agents of purged nodes join again, if the settings ask for it.</summary>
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
            states.SetPhase(id, off with { PurgedNode = off.Boot is null ? node : null });
            return;
        }

        // Nomad: a client that has had allocations is back at once, and any other with its next heartbeat.
        var noticesAtOnce = !write.AllocsOnNode(id).IsEmpty && !mode.ApiVersion.Has(VersionRules.PurgeIsNoticedOnlyByHeartbeat);
        states.SetPhase(id, new AgentPhase.Purged(node, write.Now.ToDateTimeOffset(), noticesAtOnce));
    }

    /// <summary>
    /// Registers the node of an agent that has noticed its purge. Returns the index, or null if there is no such agent. Nomad: it is a
    /// new node without a drain and is ready at once, but has the eligibility that the agent last heard of.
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
}
