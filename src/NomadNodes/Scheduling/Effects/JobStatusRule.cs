using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>Calculates the status of a job.</summary>
internal static class JobStatusRule
{
    /// <summary>
    /// Nomad: system, periodic and parameterized jobs are running until they are stopped. Any other job is running while it has a live
    /// allocation or deployment. It is pending while it has an evaluation that has not ended, and otherwise dead.
    /// </summary>
    public static string Of(Job job, IEnumerable<Allocation> allocs, IEnumerable<Evaluation> evals, IEnumerable<Deployment> deployments)
    {
        if (RunsUntilStopped(job))
        {
            return job.Stop ? JobStatus.Dead : JobStatus.Running;
        }

        if (allocs.Any(alloc => !alloc.IsTerminal) || deployments.Any(deployment => deployment.IsActive))
        {
            return JobStatus.Running;
        }

        return evals.Any(eval => !eval.IsTerminal) ? JobStatus.Pending : JobStatus.Dead;
    }

    /// <summary>Calculates the status from the data that the write has stored so far.</summary>
    public static string Of(WriteTransaction write, Job job)
    {
        var key = new JobKey(job.Namespace, job.ID);
        var countsDeployments = !write.Version.Has(VersionRules.JobStatusIgnoresDeployments);
        IEnumerable<Deployment> deployments = countsDeployments ? write.DeploymentsOfJob(key) : Array.Empty<Deployment>();
        return Of(job, write.AllocsOfJob(key), write.EvalsOfJob(key), deployments);
    }

    /// <summary>Nomad: the status of a job before the scheduler has evaluated it.</summary>
    public static string OfNew(Job job) => RunsUntilStopped(job) ? JobStatus.Running : JobStatus.Pending;

    private static bool RunsUntilStopped(Job job) => job.Type == JobType.System || job.IsLaunchedLater;
}
