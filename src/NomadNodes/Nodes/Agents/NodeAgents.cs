using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Handles the reports of registered node agents: status, events and removal. Agents of a real cluster use RPC, so Nomad has no /v1
/// endpoints for these reports.
/// </summary>
internal sealed class NodeAgents(
    StateStore store,
    NodeAgentStates states,
    NodeEvaluations evaluations,
    NodeStatusWriteService statuses,
    NodeRegistrar registrar,
    Machines machines)
{
    /// <summary>Lets agents do what is due for them. An agent that has changed since then does nothing.</summary>
    public Task TakeStepsAsync(IReadOnlyList<(UuidKey Id, NodeAgentState DecidedOn)> agents) => store.WriteAsync(write =>
    {
        foreach (var (id, before) in agents.Where(agent => states.Of(agent.Id) == agent.DecidedOn).ToList())
        {
            if (before.IsOff)
            {
                // The machine then has to start again.
                write.IfNotSaved(() => states.Undo(id, before));
            }

            TakeStep(write, id, before);
        }

        return write.Index;
    });

    /// <summary>Reports a status. Returns the index of the write, or 0 if nothing changed.</summary>
    public Task<Outcome<ulong>> ReportStatusAsync(UuidKey id, string status) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var outcome = statuses.Report(write, id, status);
        if (outcome.Error is null)
        {
            states.RecordStatus(id, status);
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

        var outcome = statuses.Report(write, id, NodeStatus.Ready);
        if (outcome.Error is null)
        {
            states.RecordStatus(id, NodeStatus.Ready);
            states.RecordHeartbeat(id);
        }

        return outcome;
    });

    /// <summary>
    /// Handles a missed heartbeat. Returns the index of the write, or 0 for a node that is already down, because no heartbeat is due.
    /// </summary>
    public Task<Outcome<ulong>> ExpireAsync(UuidKey id) => store.WriteAsync(write =>
    {
        states.RecordLoss(id);
        return statuses.Expire(write, id);
    });

    /// <summary>Handles a missed heartbeat if the state of the agent is still <paramref name="decidedOn"/>. Otherwise, returns 0.</summary>
    public Task<Outcome<ulong>> ExpireAsync(UuidKey id, NodeAgentState decidedOn) =>
        store.WriteAsync(write => states.Of(id) == decidedOn ? statuses.Expire(write, id) : 0ul);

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
        return statuses.Report(write, id, states.Of(id).ReportedStatus ?? NodeStatus.Ready);
    });

    /// <summary>Stops or resumes the heartbeats of the agent. A terminated machine is silent already, and starts to resume them.</summary>
    public Task<Outcome<NodeAgentView>> SetSilentAsync(UuidKey id, bool silent) => ChangeAgentAsync(id, write =>
    {
        if (states.Of(id).Phase is not AgentPhase.Off { Boot: null })
        {
            states.SetSilent(id, silent, isDraining: write.Nodes.Find(id)?.DrainStrategy is not null);
        }
        else if (!silent)
        {
            machines.Reboot(write, id, BootTimes.None, meta: null);
        }
    });

    /// <summary>Turns a machine off and on.</summary>
    /// <param name="meta">The new static metadata, or null to keep it.</param>
    public Task<Outcome<NodeAgentView>> RebootAsync(
        UuidKey id,
        BootTimes times,
        IReadOnlyDictionary<string, string>? meta,
        bool? byService = null,
        IReadOnlyDictionary<string, string>? extraAttributes = null) =>
        ChangeAgentAsync(id, write => machines.Reboot(write, id, times, meta, byService, extraAttributes));

    /// <summary>
    /// Ends a machine. A node that has joined stays, and misses its heartbeats. A node that the servers do not know never joins. The server
    /// then forgets such a machine, also one that it has remembered since the garbage collection removed its node.
    /// </summary>
    public Task<Outcome<ulong>> TerminateAsync(UuidKey id, bool? byService = null) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Nodes.Find(id) is { } node)
        {
            states.TurnOff(node, byService);
        }
        else if (states.Of(id).AbsentNode is not null)
        {
            states.End(id);
        }
        else
        {
            return NodeAgentErrors.NodeNotFound;
        }

        return 0ul;
    });

    /// <summary>Sets whether the server can connect to the agent.</summary>
    public Task<Outcome<NodeAgentView>> SetReachableAsync(UuidKey id, bool reachable) =>
        ChangeAgentAsync(id, _ => states.SetReachable(id, reachable));

    public Task<Outcome<NodeAgentView>> SetUsageAsync(UuidKey id, HostUsage usage) =>
        ChangeAgentAsync(id, _ => states.SetUsage(id, usage));

    public Task<Outcome<NodeAgentView>> FindAsync(UuidKey id) => Task.FromResult<Outcome<NodeAgentView>>(
        // The agent is read first: it leaves its boot only after its node is visible.
        (states.Of(id), store.Current.Nodes.Find(id)) switch
        {
            (var agent, { } row) => new NodeAgentView(row.Record, agent),
            ({ Phase: AgentPhase.Booting booting } agent, null) => new NodeAgentView(booting.Node, agent),
            _ => NodeAgentErrors.NodeNotFound,
        });

    /// <summary>Adds events that the agent reports.</summary>
    public Task<Outcome<ulong>> AddEventsAsync(UuidKey id, IReadOnlyList<NodeEvent> events) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return statuses.Missing(id);
        }

        return NodeChange.AddEvents(write, node, events);
    });

    /// <summary>Removes a node whose agent has left permanently. Returns 0 for a node that was still to join.</summary>
    public Task<Outcome<ulong>> RemoveAsync(UuidKey id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Nodes.Find(id) is not { } node)
        {
            return RemoveAbsent(id);
        }

        var index = write.NextIndex();
        write.Nodes.Remove(id, index);
        states.CancelJoin(id);
        evaluations.Create(write, node, index);
        return index;
    });

    // The commit of a step changes the state of the agent. A start, and a step that has nothing to write, change it here.
    private void TakeStep(WriteTransaction write, UuidKey id, NodeAgentState agent)
    {
        switch (agent.NextStep?.Kind, write.Nodes.Find(id))
        {
            case (AgentStepKind.Join, _):
                registrar.Register(write, agent.AbsentNode!);
                break;
            case (AgentStepKind.Start, _):
                machines.Start(write, ((AgentPhase.Off)agent.Phase).Boot!);
                break;
            case (_, null):
                states.Remove(id);
                break;
            case (AgentStepKind.SendMetadata, { } node):
                NodeChange.Send(write, node, agent.Metadata!.ApplyTo(node), evaluations);
                break;
            case (AgentStepKind.BecomeReady, { } node):
                if (node.Status != NodeStatus.Initializing
                    || !statuses.Report(write, id, NodeStatus.Ready).Succeeded(out var index, out _)
                    || index == 0)
                {
                    states.RecordStatus(id, NodeStatus.Ready);
                }

                break;
        }
    }

    private Outcome<ulong> RemoveAbsent(UuidKey id)
    {
        if (states.Of(id).AbsentNode is null)
        {
            return NodeAgentErrors.NodeNotFound;
        }

        states.Remove(id);
        return 0ul;
    }

    // A change that stores nothing runs as a write, too, so that it cannot come after the removal of the node.
    private Task<Outcome<NodeAgentView>> ChangeAgentAsync(UuidKey id, Action<WriteTransaction> change) =>
        store.WriteAsync<Outcome<NodeAgentView>>(write =>
        {
            if ((write.Nodes.Find(id) ?? states.Of(id).AbsentNode) is not { } node)
            {
                return NodeAgentErrors.NodeNotFound;
            }

            change(write);
            return new NodeAgentView(write.Nodes.Find(id) ?? node, states.Of(id));
        });
}

/// <summary>A node with the state of its agent.</summary>
internal sealed record NodeAgentView(Node Node, NodeAgentState Agent);
