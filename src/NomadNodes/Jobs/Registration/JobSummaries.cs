using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Updates the summaries of jobs. Nomad: the summary keeps groups that the job no longer has.</summary>
internal static class JobSummaries
{
    /// <summary>Creates the summary of a new job, or adds new groups to an existing one.</summary>
    public static void Put(WriteTransaction write, Job job, ulong index)
    {
        var known = write.JobSummaries.Find(new JobKey(job.Namespace, job.ID));
        var groups = new Dictionary<string, TaskGroupSummary>(
            known?.Summary ?? new Dictionary<string, TaskGroupSummary>(), StringComparer.Ordinal);
        var before = groups.Count;
        foreach (var group in job.TaskGroups!)
        {
            groups.TryAdd(group.Name, new TaskGroupSummary());
        }

        if (known is not null && groups.Count == before)
        {
            return;
        }

        write.JobSummaries.Put(
            new JobSummary
            {
                JobID = job.ID,
                Namespace = job.Namespace,
                Summary = groups,
                Children = known?.Children ?? JobChildrenSummary.Empty,
                CreateIndex = known?.CreateIndex ?? index,
                ModifyIndex = index,
            },
            index);
    }

    /// <summary>
    /// Counts the allocations and children of all jobs again, and stores the summaries that differ. Nomad: the queued ones are not counted
    /// again.
    /// </summary>
    /// <returns>Whether a summary has changed.</returns>
    public static bool Reconcile(WriteTransaction write)
    {
        List<JobSummary> wrong = [];
        var children = CountChildren(write);
        foreach (var summary in write.JobSummaries.Rows().Records())
        {
            var counted = Count(write, summary) with
            {
                Children = children.GetValueOrDefault(new JobKey(summary.Namespace, summary.JobID)) ?? JobChildrenSummary.Empty,
            };
            if (counted.Children != (summary.Children ?? JobChildrenSummary.Empty) || !IsSame(counted.Summary!, summary.Summary))
            {
                wrong.Add(counted);
            }
        }

        if (wrong.Count == 0)
        {
            return false;
        }

        var index = write.NextIndex();
        foreach (var summary in wrong)
        {
            write.JobSummaries.Put(summary with { ModifyIndex = index }, index);
        }

        return true;
    }

    private static JobSummary Count(WriteTransaction write, JobSummary summary)
    {
        var key = new JobKey(summary.Namespace, summary.JobID);
        // Counted without those that are queued, because each placement takes one of them.
        var groups = (summary.Summary ?? new Dictionary<string, TaskGroupSummary>())
            .ToDictionary(group => group.Key, _ => new TaskGroupSummary(), StringComparer.Ordinal);
        foreach (var group in write.Jobs.Find(key)?.TaskGroups ?? [])
        {
            groups.TryAdd(group.Name, new TaskGroupSummary());
        }

        foreach (var alloc in write.AllocsOfJob(key))
        {
            groups[alloc.TaskGroup] = SummaryRules.Placed(
                groups.GetValueOrDefault(alloc.TaskGroup) ?? new TaskGroupSummary(), alloc.ClientStatus);
        }

        foreach (var (name, group) in summary.Summary ?? new Dictionary<string, TaskGroupSummary>())
        {
            groups[name] = groups[name] with { Queued = group.Queued };
        }

        return summary with { Summary = groups };
    }

    private static Dictionary<JobKey, JobChildrenSummary> CountChildren(WriteTransaction write)
    {
        var children = new Dictionary<JobKey, JobChildrenSummary>();
        foreach (var job in write.Jobs.Rows().Records())
        {
            if (job.ParentID.Length == 0)
            {
                continue;
            }

            var parent = new JobKey(job.Namespace, job.ParentID);
            var known = children.GetValueOrDefault(parent) ?? JobChildrenSummary.Empty;
            children[parent] = job.Status switch
            {
                JobStatus.Pending => known with { Pending = known.Pending + 1 },
                JobStatus.Running => known with { Running = known.Running + 1 },
                JobStatus.Dead => known with { Dead = known.Dead + 1 },
                _ => known,
            };
        }

        return children;
    }

    private static bool IsSame(
        IReadOnlyDictionary<string, TaskGroupSummary> counted, IReadOnlyDictionary<string, TaskGroupSummary>? stored) =>
        counted.Count == (stored?.Count ?? 0)
        && counted.All(group => stored!.TryGetValue(group.Key, out var known) && known == group.Value);
}
