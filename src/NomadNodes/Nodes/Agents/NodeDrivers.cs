using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Handles an agent's report on one of its drivers.</summary>
internal sealed class NodeDrivers(StateStore store, NodeAgentStates states, NodeStatusWriteService statuses, NodeEvaluations evaluations)
{
    /// <summary>
    /// Returns the last index of the write, or 0 if nothing changed. Nomad: the agent registers its node again, and sends an event at the
    /// same time. Either can arrive first.
    /// </summary>
    public Task<Outcome<ulong>> ReportAsync(UuidKey id, DriverHealth health) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (states.Of(id).IsOff)
        {
            return NodeAgentErrors.MachineOff;
        }

        if (write.Nodes.Find(id) is not { } node)
        {
            return statuses.Missing(id);
        }

        if (states.Of(id).Silent)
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
}
