using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>The services of a cluster for nodes and their agents.</summary>
internal sealed class NodeServices
{
    public NodeServices(
        StateStore store,
        BlockingQuery blocking,
        NodeEvaluations evaluations,
        TimeProvider clock,
        Func<Guid> newId,
        ServerSettings settings)
    {
        Reads = new NodeReads(store, blocking);
        Writes = new NodeWrites(store, evaluations, ServerFacts.From(settings));
        AgentStates = new NodeAgentStates(clock);
        Agents = new NodeAgents(store, AgentStates, evaluations, newId, settings.Integrations, settings.Agent.Release);
    }

    public NodeReads Reads { get; }

    public NodeWrites Writes { get; }

    public NodeAgentStates AgentStates { get; }

    /// <summary>Gets the service for the reports of agents.</summary>
    public NodeAgents Agents { get; }
}
