using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Handles an agent's report on one of its drivers.</summary>
internal sealed class NodeDrivers(StateStore store, NodeAgentStates states, NodeEvaluations evaluations)
{
    /// <summary>
    /// Returns the last index of the write, or 0 if the node has not changed. Nomad: the agent registers its node again, and sends an event
    /// at the same time. Either can arrive first.
    /// </summary>
    public Task<Outcome<ulong>> ReportAsync(UuidKey id, DriverHealth health) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var (agent, node) = (states.Of(id), write.Nodes.Find(id));
        switch (agent.Phase)
        {
            case AgentPhase.Off off when (off.Boot?.Node ?? node ?? off.PurgedNode) is { } planned:
                return KeepForStart(planned, health);
            // A machine that has joined is booting until that write is saved.
            case AgentPhase.Booting booting when node is null:
                return KeepForStart(booting.Node, health);
        }

        if (node is null)
        {
            return NodeAgentErrors.NodeNotFound;
        }

        if (agent.Silent)
        {
            return NodeAgentErrors.NodeSilent;
        }

        if (node.Drivers?.GetValueOrDefault(health.Name) is not { } known)
        {
            return NodeAgentErrors.UnknownDriver(node, health.Name);
        }

        if (DriverHealth.Of(health.Name, known) == health)
        {
            return 0ul;
        }

        // Nomad: an empty description causes no event.
        if (health.Description.Length > 0)
        {
            NodeChange.AddEvents(write, node, [NodeEvents.OfDriver(health.Name, health.Description)]);
        }

        NodeChange.Send(write, node, health.ApplyTo(write.Nodes.Find(id)!, write.Now), evaluations);
        return write.Index;
    });

    private Outcome<ulong> KeepForStart(Node planned, DriverHealth health)
    {
        if (planned.Drivers?.GetValueOrDefault(health.Name) is not { } known)
        {
            return NodeAgentErrors.UnknownDriver(planned, health.Name);
        }

        // A driver that the machine has never had must not count as failed.
        states.SetDriverAtStart(UuidKey.Of(planned.ID), health.Name, DriverHealth.Of(health.Name, known) == health ? null : health);
        return 0ul;
    }
}
