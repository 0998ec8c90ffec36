using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Updates a system job in the versions in which it has no deployment. Nomad: each evaluation replaces the max_parallel allocations of the
/// job's update block, and the next one follows after its stagger. The health and the update blocks of groups do not matter.
/// </summary>
internal sealed class StaggeredUpdate(EvaluationRun run, UpdateStrategy update)
{
    private long _left = update is { MaxParallel: > 0, Stagger: > 0 } ? update.MaxParallel : long.MaxValue;
    private bool _hasFollowUp;

    /// <summary>Returns null if deployments update the job. A deployment that began with another version continues.</summary>
    internal static StaggeredUpdate? Of(EvaluationRun run, Job job, DeploymentPlan deployments) =>
        run.Inputs.Version.Has(VersionRules.SystemJobsHaveNoDeployments) && deployments.CurrentId is null ? new(run, job.Update) : null;

    /// <summary>Returns whether this evaluation can replace another allocation. If not, it creates the next evaluation.</summary>
    internal bool TryReplace()
    {
        if (_left > 0)
        {
            _left--;
            return true;
        }

        if (!_hasFollowUp)
        {
            _hasFollowUp = true;
            run.FollowUps!.AddRollingUpdate(update.Stagger);
        }

        return false;
    }
}
