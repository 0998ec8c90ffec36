using NomadNodes.Allocations;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Scheduling;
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
        var given = RequestsOf(seed);
        var waiting = WaitingServices.Find(given);
        var evaluated = jobs.Select(KeyOf).Where(job => EvaluateOf(job) ?? waiting.Contains(job)).ToHashSet();
        var requests = given.ConvertAll(one => evaluated.Contains(one.Key) ? one with { Given = SavedDelays.Resume(one, write.Now) } : one);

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
            PutFollowUps(placed.Where((_, at) => evaluated.Contains(given[at].Key) && SavedDelays.IsDisconnected(given[at].Given)));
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

    /// <summary>Gets the allocations of a valid seed, each with its job.</summary>
    public static List<RequestedAllocation> RequestsOf(StateDocument seed)
    {
        var jobs = (seed.Jobs ?? []).ToDictionary(KeyOf);
        return [.. (seed.Allocs ?? []).Select(alloc => new RequestedAllocation(alloc, jobs[new RequestedAllocation(alloc).Key]))];
    }

    private static JobKey KeyOf(Job job) => new(job.Namespace, job.ID);

    private bool? EvaluateOf(JobKey job) => seed.Evaluates?.TryGetValue((job.Namespace, job.ID), out var value) is true ? value : null;

    private void MarkCopiedBatchWork(List<RequestedAllocation> requests, IReadOnlyList<Allocation> placed)
    {
        // An export and Nomad's saved output have the time of the creation, and a handwritten seed does not need it.
        var copied = placed.Where((alloc, at) =>
            requests[at].Given.CreateTime > 0 && alloc is { IsTerminal: false, Job.Type: JobType.Batch or JobType.Sysbatch });
        foreach (var alloc in copied.DistinctBy(alloc => (alloc.Namespace, alloc.JobID)))
        {
            CopiedWork.Mark(write, alloc);
        }
    }

    // The scheduler creates these evaluations only at the moment of a disconnection.
    private void PutFollowUps(IEnumerable<Allocation> unknown)
    {
        var followUps =
            from alloc in unknown
            from followUp in SavedDelays.FollowUpsOf(alloc)
            where followUp.Due > write.Now
            select (Job: new JobKey(alloc.Namespace, alloc.JobID), FollowUp: followUp);
        foreach (var (job, followUp) in followUps.Distinct())
        {
            var eval = NewEvaluation.Of(newId().ToString(), write.Jobs.Find(job)!, followUp.Trigger, write.NextIndex(), write.Now);
            var delayed = eval with { StatusDescription = followUp.Description, WaitUntil = followUp.Due };
            NewEvaluation.Store(write, delayed, EventType.EvaluationUpdated);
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
}
