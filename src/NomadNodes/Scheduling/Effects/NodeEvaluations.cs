using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>Creates the evaluations of jobs after a change of a node. The cluster's version selects the jobs.</summary>
internal sealed class NodeEvaluations(Func<Guid> newId, CurrentMode mode)
{
    /// <summary>
    /// Creates the evaluations in the same write as the change, at a separate index. Nomad: there is one for each job with a relevant
    /// allocation on the node, and one for each system job that matches the node. If the node has only irrelevant allocations, the index is
    /// taken without evaluations. This also applies to allocations of sysbatch jobs and of stopped system jobs.
    /// </summary>
    /// <param name="write">The write that has changed the node.</param>
    /// <param name="node">The node after the change, or before its removal.</param>
    /// <param name="nodeModifyIndex">The index of the change.</param>
    public CreatedEvaluations Create(WriteTransaction write, Node node, ulong nodeModifyIndex)
    {
        if (write.Jobs.Count == 0 && write.Allocs.Count == 0)
        {
            return CreatedEvaluations.None;
        }

        List<Allocation> allocs = [.. write.AllocsOnNode(UuidKey.Of(node.ID))];
        var jobs = JobsOf(write, node, allocs, mode.ApiVersion);
        if (allocs.Count == 0 && jobs.Count == 0)
        {
            return CreatedEvaluations.None;
        }

        var index = write.NextIndex();
        var effects = new JobEffects(write);
        List<string> ids = [];
        foreach (var job in jobs)
        {
            var eval = NewEvaluation.Of(newId().ToString(), job, EvalTrigger.NodeUpdate, index, write.Now) with
            {
                NodeID = node.ID,
                NodeModifyIndex = nodeModifyIndex,
            };
            write.Evals.Put(eval, index);
            write.Events.Evaluation(EventType.EvaluationUpdated, eval);
            effects.Touch(new JobKey(job.Namespace, job.ID));
            ids.Add(eval.ID);
        }

        effects.Store(EventType.EvaluationUpdated);
        return new CreatedEvaluations(ids.Count == 0 ? null : ids, index);
    }

    // Nomad: live allocations come first, and then the order is by ID.
    private static List<Job> JobsOf(WriteTransaction write, Node node, List<Allocation> allocs, ApiVersion version)
    {
        var seen = new HashSet<JobKey>();
        List<Job> jobs = [];
        foreach (var alloc in allocs.OrderBy(alloc => alloc.IsTerminal))
        {
            if (alloc.Job is { } job && IsRelevant(alloc, job, version) && seen.Add(new JobKey(alloc.Namespace, alloc.JobID)))
            {
                jobs.Add(job);
            }
        }

        foreach (var job in write.Jobs.Rows().Records())
        {
            var isActive = !job.Stop || version.Has(VersionRules.EndedJobsAreEvaluated);
            if (job.Type == JobType.System && isActive && job.Reaches(node) && seen.Add(new JobKey(job.Namespace, job.ID)))
            {
                jobs.Add(job);
            }
        }

        return jobs;
    }

    private static bool IsRelevant(Allocation alloc, Job job, ApiVersion version) => job.Type switch
    {
        JobType.Sysbatch => version.Has(VersionRules.SysbatchJobsAreEvaluated),
        // Nomad: this includes system jobs, so their allocations stop as soon as the node moves to another pool or datacenter.
        _ when version.Has(VersionRules.EndedJobsAreEvaluated) => true,
        JobType.Service => !(alloc.IsServerTerminal && alloc.IsClientTerminal),
        JobType.Batch => !alloc.IsClientTerminal,
        _ => false,
    };
}

/// <summary>The evaluations that a change has caused.</summary>
/// <param name="Ids">The IDs, or null if there are none.</param>
/// <param name="Index">The index of the evaluations, or 0 if nothing was written. An index can be taken even without evaluations.</param>
internal sealed record CreatedEvaluations(IReadOnlyList<string>? Ids, ulong Index)
{
    public static readonly CreatedEvaluations None = new(null, 0);
}
