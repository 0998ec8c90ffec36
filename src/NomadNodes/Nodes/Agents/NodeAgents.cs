using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Handles the reports of node agents: registration, status, events and removal. Agents of a real cluster use RPC, so Nomad has no /v1
/// endpoints for these reports.
/// </summary>
internal sealed class NodeAgents(
    StateStore store,
    NodeAgentStates states,
    NodeEvaluations evaluations,
    Func<Guid> newId,
    CurrentMode mode)
{
    /// <summary>
    /// Registers either all nodes or none in one write. Each node has a separate index (<see cref="RequestedNode.OldestFirst"/>). Required
    /// values that are missing are generated. If <paramref name="fill"/> is true, so are the other properties of a plausible machine.
    /// </summary>
    public Task<Outcome<RegisteredNodes>> RegisterAsync(IReadOnlyList<Node> nodes, bool fill = false) =>
        store.WriteAsync<Outcome<RegisteredNodes>>(write =>
        {
            var (integrations, release) = (mode.Settings.Integrations, mode.Settings.Agent.Release);
            var localClient = LocalClients.IdOf(write.Identity.ServerId);
            var registered = new Node[nodes.Count];
            foreach (var at in RequestedNode.OldestFirst(nodes))
            {
                // The nodes are processed one after another, because the list can contain a node twice. The second entry updates the first
                // one.
                var node = RequestedNode.Complete(write, nodes[at], newId, fill, integrations, release);
                var key = UuidKey.Of(node.ID);
                ClientMetadata? metadata = null;
                if (key == localClient)
                {
                    (node, metadata) = NodeMetadata.Restore(node, write.Nodes.Find(key));
                }

                if (NodeRegistration.Check(write, node) is { } error)
                {
                    write.Rollback();
                    return error;
                }

                if (NodeRegistration.RegisterDescribed(write, node) is { } toEvaluate)
                {
                    evaluations.Create(write, toEvaluate, toEvaluate.ModifyIndex);
                }

                if (metadata is not null)
                {
                    states.SetMetadata(key, metadata);
                }

                states.SetPurged(key, null);
                states.RecordContact(key);
                registered[at] = node;
            }

            return new RegisteredNodes(write.Index, registered);
        });

    /// <summary>Reports a status. Returns the index of the write, or 0 if nothing changed.</summary>
    public Task<Outcome<ulong>> ReportStatusAsync(UuidKey id, string status) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var outcome = Report(write, id, status);
        if (outcome.Error is null)
        {
            states.RecordContact(id);
        }

        return outcome;
    });

    /// <summary>Handles a heartbeat. Nomad: a heartbeat reports the status "ready". The heartbeat of a silent agent is rejected.</summary>
    public Task<Outcome<ulong>> HeartbeatAsync(UuidKey id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (states.Of(id).Silent)
        {
            return NodeAgentErrors.NodeSilent;
        }

        if (PurgedAgents.Rejoin(write, id, states, evaluations) is { } joined)
        {
            return joined;
        }

        var outcome = Report(write, id, NodeStatus.Ready);
        if (outcome.Error is null)
        {
            states.RecordHeartbeat(id);
        }

        return outcome;
    });

    /// <summary>
    /// Handles a missed heartbeat. Returns the index of the write, or 0 for a node that is already down, because no heartbeat is due.
    /// </summary>
    public Task<Outcome<ulong>> ExpireAsync(UuidKey id) => store.WriteAsync(write => Expire(write, id));

    /// <summary>Handles a missed heartbeat if the state of the agent is still <paramref name="decidedOn"/>. Otherwise, returns 0.</summary>
    public Task<Outcome<ulong>> ExpireAsync(UuidKey id, NodeAgentState decidedOn) =>
        store.WriteAsync(write => states.Of(id) == decidedOn ? Expire(write, id) : 0ul);

    /// <summary>
    /// Handles the first heartbeat after missed ones or after a purge. Returns 0 if the agent is silent, or if the node is not unavailable
    /// for one of these reasons.
    /// </summary>
    public Task<Outcome<ulong>> ReturnAsync(UuidKey id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (PurgedAgents.Rejoin(write, id, states, evaluations) is { } joined)
        {
            return joined;
        }

        if (states.Of(id).Silent
            || write.Nodes.Find(id) is not { } node
            || NodeStatusRules.HeartbeatsWithoutEffectSince(node, states.Of(id)) is null)
        {
            return 0ul;
        }

        states.RecordHeartbeat(id);
        return Report(write, id, NodeStatus.Ready);
    });

    /// <summary>Stops or resumes the heartbeats of the agent.</summary>
    public Task<Outcome<NodeAgentView>> SetSilentAsync(UuidKey id, bool silent) => ChangeAgentAsync(id, () => states.SetSilent(id, silent));

    /// <summary>Sets whether the server can connect to the agent.</summary>
    public Task<Outcome<NodeAgentView>> SetReachableAsync(UuidKey id, bool reachable) =>
        ChangeAgentAsync(id, () => states.SetReachable(id, reachable));

    public Task<Outcome<NodeAgentView>> SetUsageAsync(UuidKey id, HostUsage usage) =>
        ChangeAgentAsync(id, () => states.SetUsage(id, usage));

    public Task<Outcome<NodeAgentView>> FindAsync(UuidKey id) => Task.FromResult<Outcome<NodeAgentView>>(
        store.Current.Nodes.Find(id) is { } row ? new NodeAgentView(row.Record, states.Of(id)) : NodeAgentErrors.NodeNotFound);

    /// <summary>
    /// Adds events that the agent reports. Nomad: this changes the index of the nodes table, but not the ModifyIndex of the node.
    /// </summary>
    public Task<Outcome<ulong>> AddEventsAsync(UuidKey id, IReadOnlyList<NodeEvent> events) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return NodeAgentErrors.NodeNotFound;
        }

        var index = write.NextIndex();
        NodeEvent[] stamped =
            [.. events.Select(one => one with { CreateIndex = index, Timestamp = one.Timestamp.IsZero ? write.Now : one.Timestamp })];
        NodeChange.Put(write, node with { Events = NodeEvents.Append(node.Events, stamped) }, EventType.NodeStreamEvent);
        return index;
    });

    /// <summary>Removes a node whose agent has left permanently. Returns 0 for a purged node that would have joined again.</summary>
    public Task<Outcome<ulong>> RemoveAsync(UuidKey id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            if (states.Of(id).Purged is null)
            {
                return NodeAgentErrors.NodeNotFound;
            }

            states.Remove(id);
            return 0ul;
        }

        var index = write.NextIndex();
        write.Nodes.Remove(id, index);
        evaluations.Create(write, node, index);
        return index;
    });

    // This does not write anything. It runs as a write so that it cannot come after the removal of the node.
    private Task<Outcome<NodeAgentView>> ChangeAgentAsync(UuidKey id, Action change) => store.WriteAsync<Outcome<NodeAgentView>>(write =>
    {
        if ((write.Nodes.Find(id) ?? states.Of(id).Purged?.Node) is not { } node)
        {
            return NodeAgentErrors.NodeNotFound;
        }

        change();
        return new NodeAgentView(node, states.Of(id));
    });

    private Outcome<ulong> Expire(WriteTransaction write, UuidKey id)
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return NodeAgentErrors.NodeNotFound;
        }

        var index = write.Index + 1;
        if (NodeStatusRules.Expire(node, write.AllocsOnNode(id), index, write.Now) is not { } changed)
        {
            return 0ul;
        }

        return Put(write, node, changed);
    }

    private Outcome<ulong> Report(WriteTransaction write, UuidKey id, string status)
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return NodeAgentErrors.NodeNotFound;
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

        return Put(write, node, changed);
    }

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

/// <summary>A node with the state of its agent.</summary>
internal sealed record NodeAgentView(Node Node, NodeAgentState Agent);

/// <summary>The result of a registration.</summary>
/// <param name="Index">The index of the last node.</param>
/// <param name="Nodes">The nodes as their agents know them, including ID and SecretID.</param>
internal sealed record RegisteredNodes(ulong Index, IReadOnlyList<Node> Nodes);
