using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Evaluates stored jobs and marks them as stable.</summary>
internal sealed class JobActions(StateStore store, Func<Guid> newId)
{
    /// <summary>Creates an evaluation of a job.</summary>
    /// <param name="ns">The namespace of the job.</param>
    /// <param name="id">The ID of the job.</param>
    /// <param name="forceReschedule">Whether to replace failed allocations at once.</param>
    public Task<Outcome<JobRegisterResponse>> EvaluateAsync(string ns, string id, bool forceReschedule) =>
        store.WriteAsync<Outcome<JobRegisterResponse>>(write =>
        {
            var key = new JobKey(ns, id);
            if (write.Jobs.Find(key) is not { } job)
            {
                return JobErrors.MissingOnEvaluate;
            }

            if (job.IsLaunchedLater)
            {
                return job.Periodic is not null ? JobErrors.PeriodicEvaluated : JobErrors.ParameterizedEvaluated;
            }

            var index = write.NextIndex();
            var eval = NewEvaluation.Of(newId().ToString(), job, EvalTrigger.JobRegister, index, write.Now) with
            {
                JobModifyIndex = job.ModifyIndex,
            };
            if (forceReschedule)
            {
                ForceReschedule(write, job, index);
            }

            // Nomad: also if no allocation has changed.
            write.Allocs.MoveIndex(index);
            NewEvaluation.Store(write, eval, EventType.AllocationUpdateDesiredStatus);
            return new JobRegisterResponse(eval.ID, index, job.ModifyIndex, "", index);
        });

    /// <summary>Nomad: the JobModifyIndex does not change, only the ModifyIndex.</summary>
    public Task<Outcome<ulong>> SetStableAsync(string ns, string id, ulong version, bool isStable) =>
        store.WriteAsync<Outcome<ulong>>(write =>
        {
            if (write.Jobs.Find(new JobKey(ns, id)) is not { } job
                || JobVersions.Of(write, job).FirstOrDefault(one => one.Version == version) is not { } found)
            {
                return JobErrors.NoVersion(ns, id, version);
            }

            // Nomad: a request that does not change the value succeeds without the node pool.
            if (found.Stable != isStable && JobRegistrationRules.CheckPool(write, found) is { } missing)
            {
                return missing;
            }

            var index = write.NextIndex();
            JobVersions.Replace(write, found with { Stable = isStable, ModifyIndex = index });
            return index;
        });

    /// <summary>Nomad: this overrides delays and used attempts, but skips a group whose current version has no rescheduling.</summary>
    private static void ForceReschedule(WriteTransaction write, Job job, ulong index)
    {
        foreach (var alloc in write.AllocsOfJob(new JobKey(job.Namespace, job.ID))
            .Where(alloc => alloc.ClientStatus == AllocClientStatus.Failed && alloc.NextAllocation.Length == 0)
            .Where(alloc => job.FindGroup(alloc.TaskGroup)?.ReschedulePolicy is { Unlimited: true } or { Attempts: > 0 })
            .ToList())
        {
            var marked = alloc with
            {
                DesiredTransition = alloc.DesiredTransition with { ForceReschedule = true },
                ModifyIndex = index,
                AllocModifyIndex = index,
                ModifyTime = write.Now.ToUnixNanoseconds(),
            };
            write.Allocs.Put(marked, index);
            write.Events.Allocation(EventType.AllocationUpdateDesiredStatus, marked);
        }
    }
}

/// <summary>The body of PUT /v1/job/:id/evaluate.</summary>
internal sealed class JobEvaluateRequest
{
    public static readonly GoObject<JobEvaluateRequest> Form = new GoObject<JobEvaluateRequest>("structs.JobEvaluateRequest")
        .String("JobID", (r, v) => r.JobID = v)
        .Member("EvalOptions", EvalOptions.Form, r => r.EvalOptions, static (_, _) => { })
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest);

    public string JobID { get; set; } = "";

    public EvalOptions EvalOptions { get; } = new();

    public JobWriteRequest WriteRequest { get; } = new();
}

/// <summary>The options of a <see cref="JobEvaluateRequest"/>.</summary>
internal sealed class EvalOptions
{
    public static readonly GoObject<EvalOptions> Form = new GoObject<EvalOptions>("structs.EvalOptions")
        .Bool("ForceReschedule", (r, v) => r.ForceReschedule = v);

    /// <summary>Gets whether failed allocations are replaced at once, even if they have no attempt left.</summary>
    public bool ForceReschedule { get; private set; }
}

/// <summary>The body of PUT /v1/job/:id/stable.</summary>
internal sealed class JobStabilityRequest
{
    public static readonly GoObject<JobStabilityRequest> Form = new GoObject<JobStabilityRequest>("structs.JobStabilityRequest")
        .String("JobID", (r, v) => r.JobID = v)
        .Uint("JobVersion", (r, v) => r.JobVersion = v)
        .Bool("Stable", (r, v) => r.Stable = v)
        .Embed("WriteRequest", JobWriteRequest.Form, r => r.WriteRequest);

    public string JobID { get; private set; } = "";

    public ulong JobVersion { get; private set; }

    public bool Stable { get; private set; }

    public JobWriteRequest WriteRequest { get; } = new();
}
