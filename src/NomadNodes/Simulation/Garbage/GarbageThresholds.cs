using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Simulation;

/// <summary>The time for which objects that have ended are kept.</summary>
/// <param name="Evals">The time for evaluations and their allocations, since their last change.</param>
/// <param name="BatchEvals">The time for those of batch jobs.</param>
/// <param name="Jobs">The time for dead jobs, since the last change of one of their evaluations.</param>
/// <param name="Deployments">The time for deployments, since their last change.</param>
/// <param name="Nodes">The time for nodes that are down.</param>
/// <param name="Tokens">The time for expired tokens, since their expiration.</param>
/// <param name="IsForced">Whether a request caused the run. Nomad: other runs keep the results of batch jobs that have completed.</param>
internal sealed record GarbageThresholds(
    TimeSpan Evals, TimeSpan BatchEvals, TimeSpan Jobs, TimeSpan Deployments, TimeSpan Nodes, TimeSpan Tokens, bool IsForced)
{
    /// <summary>
    /// Gets the thresholds of a requested collection. Nomad: the endpoint is /v1/system/gc. On a manual clock, objects that ended before
    /// the request can have the same time as the request.
    /// </summary>
    public static readonly GarbageThresholds Forced =
        new(TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero, TimeSpan.Zero, IsForced: true);

    public static GarbageThresholds From(SimulationSettings settings) => new(
        settings.EvalGcThreshold,
        settings.BatchEvalGcThreshold,
        settings.JobGcThreshold,
        settings.DeploymentGcThreshold,
        settings.NodeGcThreshold,
        settings.AclTokenGcThreshold,
        IsForced: false);

    /// <summary>Nomad: the type of the evaluation decides, and sysbatch does not count as batch.</summary>
    public TimeSpan Of(Evaluation eval) => eval.Type == JobType.Batch ? BatchEvals : Evals;
}
