using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Stops or purges a job. Nomad: periodic and parameterized jobs are not evaluated.</summary>
internal static class JobDeregistration
{
    public static JobDeregisterResponse Deregister(
        WriteTransaction write, Job job, bool purge, string evalId, long evalPriority = 0, bool noShutdownDelay = false)
    {
        var index = write.NextIndex();
        var eval = job.IsLaunchedLater ? null : JobEvaluations.OfDeregistered(write, evalId, job, evalPriority);
        if (eval is not null)
        {
            write.Evals.Put(eval, index);
        }

        if (purge)
        {
            Remove(write, job, index);
        }
        else if (noShutdownDelay)
        {
            SkipShutdownDelays(write, job, index);
        }

        JobEvents.Record(write, EventType.JobDeregistered, purge ? job : Stop(write, job, index), eval, deleted: purge);
        return new JobDeregisterResponse(eval?.ID ?? "", index, index, index);
    }

    /// <summary>Nomad: allocations that have ended are marked, too.</summary>
    private static void SkipShutdownDelays(WriteTransaction write, Job job, ulong index)
    {
        foreach (var alloc in write.AllocsOfJob(new JobKey(job.Namespace, job.ID)))
        {
            var transition = alloc.DesiredTransition with { NoShutdownDelay = true };
            write.Allocs.Put(alloc with { DesiredTransition = transition, ModifyIndex = index, AllocModifyIndex = index }, index);
        }
    }

    /// <summary>Nomad: stopping creates a new version, even if the job is already stopped. A stable job stays stable.</summary>
    private static Job Stop(WriteTransaction write, Job job, ulong index)
    {
        var stopped = job with
        {
            Stop = true,
            Version = job.Version + 1,
            SubmitTime = write.Now.ToUnixNanoseconds(),
            ModifyIndex = index,
            JobModifyIndex = index,
        };
        if (!write.Version.Has(VersionRules.StoppedJobKeepsScalingEnabled))
        {
            stopped = ScalingPolicies.Disable(write, stopped);
        }

        stopped = stopped with { Status = JobStatusRule.Of(write, stopped) };
        JobVersions.Put(write, stopped, job);
        ChildSummaries.Count(write, job, job.Status, stopped.Status);
        return stopped;
    }

    /// <summary>
    /// Nomad: the evaluations of the job are kept. The index of the allocations table changes, even if the job had no allocations.
    /// </summary>
    private static void Remove(WriteTransaction write, Job job, ulong index)
    {
        var key = new JobKey(job.Namespace, job.ID);
        write.Jobs.Remove(key, index);
        ChildSummaries.Count(write, job, job.Status, after: JobStatus.Dead);
        JobRemoval.RemoveRecords(write, key);
        write.Allocs.MoveIndex(index);
        foreach (var alloc in write.AllocsOfJob(key))
        {
            write.Allocs.Remove(UuidKey.Of(alloc.ID), index);
        }

        foreach (var deployment in write.DeploymentsOfJob(key))
        {
            write.Deployments.Remove(UuidKey.Of(deployment.ID), index);
        }
    }
}

/// <summary>The response to a deregistration. All members are empty if the job does not exist.</summary>
/// <param name="EvalID">The ID of the evaluation. It is empty for periodic and parameterized jobs.</param>
/// <param name="EvalCreateIndex">Nomad: the index of the write, even if there is no evaluation.</param>
/// <param name="JobModifyIndex">The index of the write.</param>
/// <param name="Index">The index of the write, or 0 if nothing was written.</param>
internal sealed record JobDeregisterResponse(string EvalID, ulong EvalCreateIndex, ulong JobModifyIndex, ulong Index) : IWireForm
{
    /// <summary>The response if the job does not exist.</summary>
    public static readonly JobDeregisterResponse Nothing = new("", 0, 0, 0);

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("EvalID"u8, EvalID);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("JobModifyIndex"u8, JobModifyIndex);
        w.Member("VolumeEvalID"u8, "");
        w.Member("VolumeEvalIndex"u8, 0L);
        w.Member("Index"u8, Index);
        ReplyMeta.Write(w);
        w.EndObject();
    }
}

/// <summary>Removes the other records of a job: summary, history, source texts and scaling.</summary>
internal static class JobRemoval
{
    /// <summary>Removes the records at the last index of the write.</summary>
    public static void RemoveRecords(WriteTransaction write, JobKey job)
    {
        write.JobSummaries.Remove(job, write.Index);
        write.JobHistories.Remove(job, write.Index);
        write.JobSubmissions.Remove(job, write.Index);
        write.ScalingEvents.Remove(job, write.Index);
        foreach (var policy in ScalingPolicyIndexes.ByJob.Group(write.ScalingPolicies, job))
        {
            write.ScalingPolicies.Remove(new TextKey(policy.ID), write.Index);
        }

        foreach (var service in ServiceIndexes.ByJob.Group(write.Services, job))
        {
            ServiceRegistrations.Remove(write, service);
        }
    }
}
