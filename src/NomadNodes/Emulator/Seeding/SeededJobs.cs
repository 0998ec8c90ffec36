using NomadNodes.Allocations;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Stores the jobs and allocations of a seed. Jobs with allocations look as if they had been scheduled long ago, and the scheduler
/// evaluates all others, and <see cref="WaitingServices"/>. A job's <see cref="SeedJobs.Evaluate"/> takes precedence.
/// </summary>
internal sealed class SeededJobs(WriteTransaction write, StateDocument seed, Func<Guid> newId)
{
    public void Put(TimeSpan maxKillTimeout)
    {
        var jobs = seed.Jobs ?? [];
        var byKey = jobs.ToDictionary(KeyOf);
        var given = (seed.Allocs ?? []).Select(alloc => new RequestedAllocation(alloc, byKey[new RequestedAllocation(alloc).Key])).ToList();
        var waiting = WaitingServices.Find(given);
        var evaluated = byKey.Keys.Where(job => EvaluateOf(job) ?? waiting.Contains(job)).ToHashSet();
        var requests = given.ConvertAll(one => evaluated.Contains(one.Key) ? one with { Given = AtPresentTime(one) } : one);

        // The summary of a parent counts its children, so it must exist first. A child can be a parent too.
        var parents = jobs.Select(job => new JobKey(job.Namespace, job.ParentID)).ToHashSet();
        foreach (var job in jobs.Where(job => job.IsLaunchedLater && parents.Contains(KeyOf(job))).OrderBy(job => job.ParentID.Length))
        {
            PutWithoutAllocations(job);
        }

        if (requests.Count > 0)
        {
            var placed = new DirectPlacement(write, newId, maxKillTimeout).Place(requests);
            MarkCopiedBatchWork(requests, placed);
        }

        foreach (var job in jobs)
        {
            if (write.Jobs.Find(KeyOf(job)) is not { } stored)
            {
                PutWithoutAllocations(job);
            }
            else if (evaluated.Contains(KeyOf(job)) && !job.IsLaunchedLater)
            {
                var eval = NewEvaluation.Of(newId().ToString(), stored, EvalTrigger.JobRegister, write.NextIndex(), write.Now);
                NewEvaluation.Store(write, eval, EventType.EvaluationUpdated);
            }
        }
    }

    private static JobKey KeyOf(Job job) => new(job.Namespace, job.ID);

    private bool? EvaluateOf(JobKey job) => seed.Evaluates?.TryGetValue((job.Namespace, job.ID), out var value) is true ? value : null;

    private void MarkCopiedBatchWork(IReadOnlyList<RequestedAllocation> requests, IReadOnlyList<Allocation> placed)
    {
        foreach (var (request, alloc) in requests.Zip(placed))
        {
            // An export and Nomad's saved output have this time, and a handwritten seed does not need it.
            var isCopied = request.Given.CreateTime > 0;
            if (isCopied && alloc is { IsTerminal: false, Job.Type: JobType.Batch or JobType.Sysbatch })
            {
                var eval = write.Evals.Find(UuidKey.Of(alloc.EvalID))!;
                write.Evals.Put(eval with { StatusDescription = BatchLength.CopiedWork }, write.Index);
            }
        }
    }

    private void PutWithoutAllocations(Job job)
    {
        if (EvaluateOf(KeyOf(job)) is false)
        {
            write.NextIndex();
            JobRegistration.StoreUnevaluated(write, job);
            var effects = new JobEffects(write);
            effects.Touch(KeyOf(job));
            effects.Store(EventType.JobRegistered);
        }
        else
        {
            JobRegistration.Register(write, new JobRegistrationRequest(job), known: null, newId().ToString());
            ChildSummaries.Count(write, job, before: "", write.Jobs.Find(KeyOf(job))!.Status);
        }
    }

    /// <summary>
    /// Moves a failure to this cluster's time, which can be far from that of the original. If the allocation awaits a follow-up
    /// evaluation, which a seed cannot have, its delay begins again. Otherwise, the delay has passed.
    /// </summary>
    private Allocation AtPresentTime(RequestedAllocation request)
    {
        var (alloc, now) = (request.Given, write.Now.ToUnixNanoseconds());
        var failedAt = Rescheduling.FailedAt(alloc);
        if (alloc is not { ClientStatus: AllocClientStatus.Failed, IsServerTerminal: false, NextAllocation: "" }
            || Rescheduling.Next(alloc, request.GroupOf(request.Job!)?.ReschedulePolicy, failedAt) is not { } due)
        {
            return alloc;
        }

        var shift = alloc.FollowupEvalID.Length > 0 ? now - failedAt : Math.Min(0, now - due.ToUnixNanoseconds());
        return shift == 0 && alloc.FollowupEvalID.Length == 0 ? alloc : Shifted(alloc, failedAt, shift);
    }

    private static Allocation Shifted(Allocation alloc, long failedAt, long shift) => alloc with
    {
        FollowupEvalID = "",
        CreateTime = (alloc.CreateTime > 0 ? Math.Min(alloc.CreateTime, failedAt) : failedAt) + shift,
        ModifyTime = failedAt + shift,
        // The placement derives them from these two times.
        TaskStates = null,
        RescheduleTracker = alloc.RescheduleTracker is { Events: { } events } tracker
            ? tracker with { Events = [.. events.Select(past => past with { RescheduleTime = past.RescheduleTime + shift })] }
            : alloc.RescheduleTracker,
    };
}
