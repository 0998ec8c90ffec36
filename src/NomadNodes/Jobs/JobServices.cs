using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>The services of a cluster for jobs.</summary>
/// <param name="store">The state.</param>
/// <param name="blocking">Runs the blocking queries.</param>
/// <param name="clock">The cluster's clock.</param>
/// <param name="random">Generates IDs.</param>
/// <param name="capabilities">The features of the cluster that jobs can use.</param>
/// <param name="ending">Cancels plans when the cluster is stopping.</param>
internal sealed class JobServices(
    StateStore store,
    BlockingQuery blocking,
    TimeProvider clock,
    SeededRandom random,
    ServerCapabilities capabilities,
    CancellationToken ending)
{
    public JobReads Reads { get; } = new(store, blocking);

    public JobStatuses Statuses { get; } = new(store, blocking);

    public JobWrites Writes { get; } = new(store, random.NewId, capabilities);

    public JobPlans Plans { get; } = new(store, clock, random, capabilities, ending);

    public JobActions Actions { get; } = new(store, random.NewId);

    public JobDispatches Dispatches { get; } = new(store, random.NewId, capabilities.Limits);

    public PeriodicLaunches PeriodicLaunches { get; } = new(store, random.NewId);

    public JobReverts Reverts { get; } = new(store, random.NewId);

    public VersionTags VersionTags { get; } = new(store);

    public ScalingReads ScalingReads { get; } = new(store, blocking);

    public JobScaling Scaling { get; } = new(store, random.NewId, capabilities.Limits);
}
