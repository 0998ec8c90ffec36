using Microsoft.Extensions.Time.Testing;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Nodes;

/// <summary>Creates the services that node agents report to, for a store without a server.</summary>
internal static class AgentServices
{
    public static (NodeRegistrar Registrar, NodeAgents Agents) Of(StateStore store, CurrentMode mode)
    {
        var (states, evaluations) = (new NodeAgentStates(new FakeTimeProvider(), mode), new NodeEvaluations(Guid.NewGuid, mode));
        var statuses = new NodeStatusWriteService(states, evaluations);
        var machines = new Machines(states, statuses, evaluations);
        var registrar = new NodeRegistrar(store, states, evaluations, machines, Guid.NewGuid, mode);
        return (registrar, new NodeAgents(store, states, evaluations, statuses, registrar, machines));
    }
}
