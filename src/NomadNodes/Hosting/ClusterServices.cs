using Microsoft.Extensions.Logging;
using NomadNodes.Acl;
using NomadNodes.Agent;
using NomadNodes.Allocations;
using NomadNodes.Authentication;
using NomadNodes.Deployments;
using NomadNodes.Emulator;
using NomadNodes.Evaluations;
using NomadNodes.Events;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Namespaces;
using NomadNodes.NodePools;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.ServiceDiscovery;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Variables;

namespace NomadNodes.Hosting;

/// <summary>Creates the services of each room for one cluster. The endpoints and the simulation use them.</summary>
internal sealed class ClusterServices : IDisposable
{
    private readonly CancellationTokenSource _ending = new();

    public ClusterServices(
        StateStore store,
        BlockingQuery blocking,
        ServerSettings settings,
        TimeProvider clock,
        IResettableClock resets,
        SeededRandom random,
        ILoggerFactory logs,
        SeedCatalog? seeds = null)
    {
        Store = store;
        Blocking = blocking;
        SeededRandom = random;
        var evaluations = new NodeEvaluations(random.NewId);
        Nodes = new NodeServices(store, blocking, evaluations, clock, random.NewId, settings);
        Emulator = new EmulatorServices(
            store, Nodes.AgentStates, evaluations, resets, random, settings, seeds ?? new SeedCatalog(settings));
        Region = new RegionRule(settings.Agent.Region);
        Callers = new Callers(store, clock, IsAclOn);
        Access = new Access(Region, Callers);
        Acls = new AclServices(store, blocking, random.NewId, settings.Data.Directory);
        NodePools = new NodePoolReads(store, blocking);
        NodePoolWrites = new NodePoolWrites(store, IsEnterprise, settings.Agent.Region);
        Namespaces = new NamespaceReads(store, blocking);
        NamespaceWrites = new NamespaceWrites(store, settings.Agent.Region);
        Variables = new VariableReads(store, blocking);
        VariableWrites = new VariableWrites(store);
        Jobs = new JobServices(
            store,
            blocking,
            clock,
            random,
            new ServerCapabilities(settings.AgentFile.Jobs, settings.Integrations.Vault, IsEnterprise),
            Ending);
        Services = new ServiceReads(store, blocking);
        Allocations = new AllocationServices(store, blocking, random.NewId);
        Evaluations = new EvaluationReads(store, blocking);
        EvaluationDeletes = new EvaluationDeletes(store);
        EvaluationWrites = new EvaluationWrites(store);
        DrainWrites = new DrainWrites(store, random.NewId);
        Deployments = new DeploymentServices(store, blocking, random.NewId);
        Garbage = new GarbageWrites(store, evaluations);
        GarbageRequests = new GarbageRequests(Garbage, logs.CreateLogger<GarbageRequests>());
        var load = new NodeLoad(store, clock, random);
        var clients = new NodeClientFinder(store, Nodes.AgentStates, settings.Client.Enabled);
        Agent = new AgentServices(store, blocking, clock, settings, clients, load, IsAclOn);
        NodeClients = new NodeClientServices(
            clients, new HostStats(load), new AllocationStats(load), new NodeMetadata(store, Nodes.AgentStates),
            new NodeTokens(store, Agent.SigningKey, clock, random.NewId, settings.Agent.Region));
        Events = new EventStreams(store, Callers);
    }

    public StateStore Store { get; }

    public BlockingQuery Blocking { get; }

    /// <summary>Gets the generator of IDs, secrets and jitter.</summary>
    public SeededRandom SeededRandom { get; }

    public NodeServices Nodes { get; }

    public EmulatorServices Emulator { get; }

    public RegionRule Region { get; }

    /// <summary>Gets the service that authenticates callers.</summary>
    public Callers Callers { get; }

    /// <summary>Gets the service that authorizes requests. All endpoints under /v1 use it.</summary>
    public Access Access { get; }

    public AclServices Acls { get; }

    public NodePoolReads NodePools { get; }

    public NodePoolWrites NodePoolWrites { get; }

    public NamespaceReads Namespaces { get; }

    public NamespaceWrites NamespaceWrites { get; }

    public VariableReads Variables { get; }

    public VariableWrites VariableWrites { get; }

    public JobServices Jobs { get; }

    public ServiceReads Services { get; }

    public AllocationServices Allocations { get; }

    public EvaluationReads Evaluations { get; }

    public EvaluationDeletes EvaluationDeletes { get; }

    /// <summary>Gets the service that stores the decisions of the scheduler.</summary>
    public EvaluationWrites EvaluationWrites { get; }

    /// <summary>Gets the service with which the simulation moves allocations and ends drains.</summary>
    public DrainWrites DrainWrites { get; }

    public DeploymentServices Deployments { get; }

    public GarbageWrites Garbage { get; }

    public GarbageRequests GarbageRequests { get; }

    public AgentServices Agent { get; }

    public NodeClientServices NodeClients { get; }

    public EventStreams Events { get; }

    /// <summary>Gets a token that is cancelled when the cluster is stopping. It ends all waits in real time.</summary>
    public CancellationToken Ending => _ending.Token;

    public void EndWaits() => _ending.Cancel();

    public void Dispose()
    {
        Agent.Dispose();
        _ending.Dispose();
    }

    // A reset can change both.
    private bool IsAclOn() => Emulator.Resets.Mode.Acl;

    private bool IsEnterprise() => Emulator.Resets.Mode.Edition == Edition.Enterprise;
}
