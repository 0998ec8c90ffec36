using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The services of a cluster for its server: the agent, the operator's configurations, search and metrics.</summary>
internal sealed class AgentServices : IDisposable
{
    /// <param name="store">The state.</param>
    /// <param name="blocking">The blocking queries, which have metrics.</param>
    /// <param name="clock">The cluster's clock.</param>
    /// <param name="settings">The settings of the server.</param>
    /// <param name="nodes">Finds the nodes to which requests are forwarded.</param>
    /// <param name="load">The load of the nodes.</param>
    /// <param name="isAclOn">Gets whether ACLs are enabled, which a reset can change.</param>
    public AgentServices(
        StateStore store,
        BlockingQuery blocking,
        TimeProvider clock,
        ServerSettings settings,
        NodeClientFinder nodes,
        NodeLoad load,
        Func<bool> isAclOn)
    {
        Self = new AgentSelf(settings, store, isAclOn);
        Schedulers = new AgentSchedulers(Self, clock);
        Targets = new AgentTargets(Self, nodes);
        SigningKey = new SigningKey(store, clock);
        Configurations = new OperatorConfigurations(store);
        Search = new Searches(store);
        Metrics = new MetricReader(store, blocking, clock, load, settings.Telemetry);
    }

    public AgentSelf Self { get; }

    public AgentSchedulers Schedulers { get; }

    public AgentTargets Targets { get; }

    public SigningKey SigningKey { get; }

    public OperatorConfigurations Configurations { get; }

    public Searches Search { get; }

    public MetricReader Metrics { get; }

    public void Dispose()
    {
        Self.Dispose();
        SigningKey.Dispose();
    }
}
