using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The whole state after a write. It is immutable, so readers can use it as long as they need.</summary>
internal sealed record Snapshot
{
    /// <summary>The name under which storage saves <see cref="PluginsIndex"/>, among the indexes of the tables.</summary>
    public const string PluginsName = "csi_plugins";

    /// <summary>Gets the index of the last write, which corresponds to Nomad's Raft index.</summary>
    public required ulong Index { get; init; }

    public required ClusterIdentity Identity { get; init; }

    public required TableSet Tables { get; init; }

    public Table<UuidKey, Node> Nodes => Tables.Of(Schemas.Nodes);

    public Table<TextKey, NodePool> NodePools => Tables.Of(Schemas.NodePools);

    public required AclState Acl { get; init; }

    public Table<JobKey, Job> Jobs => Tables.Of(Schemas.Jobs);

    public Table<JobKey, JobSummary> JobSummaries => Tables.Of(Schemas.JobSummaries);

    public Table<JobKey, JobHistory> JobHistories => Tables.Of(Schemas.JobHistories);

    public Table<TextKey, ScalingPolicy> ScalingPolicies => Tables.Of(Schemas.ScalingPolicies);

    public Table<JobKey, JobScalingEvents> ScalingEvents => Tables.Of(Schemas.ScalingEvents);

    /// <summary>The instances of services that are registered with Nomad.</summary>
    public Table<TextKey, ServiceRegistration> Services => Tables.Of(Schemas.Services);

    public Table<JobKey, JobSubmissions> JobSubmissions => Tables.Of(Schemas.JobSubmissions);

    public Table<UuidKey, Allocation> Allocs => Tables.Of(Schemas.Allocs);

    public Table<UuidKey, Evaluation> Evals => Tables.Of(Schemas.Evals);

    public Table<UuidKey, Deployment> Deployments => Tables.Of(Schemas.Deployments);

    public Table<TextKey, Namespace> Namespaces => Tables.Of(Schemas.Namespaces);

    /// <summary>The table contains one record, and so does the next one.</summary>
    public Table<TextKey, OperatorSchedulerConfiguration> SchedulerConfig => Tables.Of(Schemas.SchedulerConfig);

    public Table<TextKey, AutopilotConfiguration> AutopilotConfig => Tables.Of(Schemas.AutopilotConfig);

    public Table<VariableKey, Variable> Variables => Tables.Of(Schemas.Variables);

    /// <summary>Nomad: each registration of a node changes the index of the CSI plugins, even if the node has none.</summary>
    public ulong PluginsIndex { get; init; }

    /// <summary>Gets the scheduler configuration.</summary>
    public OperatorSchedulerConfiguration Scheduling =>
        SchedulerConfig.Find(new TextKey(""))?.Record ?? OperatorSchedulerConfiguration.Initial;

    /// <summary>
    /// Gets the allocations of a job by ID, including those that have ended. The order is the same in the following methods.
    /// </summary>
    public RowGroup<JobKey, UuidKey, Allocation> AllocsOfJob(JobKey job) => AllocIndexes.ByJob.Group(Allocs, job);

    public RowGroup<UuidKey, UuidKey, Allocation> AllocsOnNode(UuidKey node) => AllocIndexes.ByNode.Group(Allocs, node);

    public RowGroup<UuidKey, UuidKey, Allocation> AllocsOfEval(UuidKey eval) => AllocIndexes.ByEval.Group(Allocs, eval);

    public RowGroup<JobKey, UuidKey, Evaluation> EvalsOfJob(JobKey job) => EvalIndexes.ByJob.Group(Evals, job);

    public RowGroup<JobKey, UuidKey, Deployment> DeploymentsOfJob(JobKey job) => DeploymentIndexes.ByJob.Group(Deployments, job);
}
