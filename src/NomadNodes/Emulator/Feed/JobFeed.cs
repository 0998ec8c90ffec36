using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Feed;

/// <summary>Finds the jobs that have changed since the last call of one feed, also by their summaries and their reasons to wait.</summary>
internal sealed class JobFeed
{
    private readonly Dictionary<JobKey, IReadOnlyList<string>> _waiting = [];
    private SortedTree<JobKey, Row<Job>> _jobs = SortedTree<JobKey, Row<Job>>.Empty;
    private SortedTree<JobKey, Row<JobSummary>> _summaries = SortedTree<JobKey, Row<JobSummary>>.Empty;
    private SortedTree<UuidKey, Row<Evaluation>> _evals = SortedTree<UuidKey, Row<Evaluation>>.Empty;
    private SortedTree<UuidKey, Row<Deployment>> _deployments = SortedTree<UuidKey, Row<Deployment>>.Empty;
    private int _nodes;

    public (List<FeedJob> Changed, List<FeedJobName> Removed) Read(Snapshot state)
    {
        var keys = new HashSet<JobKey>();
        var removed = new List<FeedJobName>();
        foreach (var change in TreeChanges.Between(_jobs, state.Jobs.Rows))
        {
            if (change.After is null)
            {
                removed.Add(new FeedJobName(change.Key.Namespace, change.Key.ID));
                _waiting.Remove(change.Key);
            }
            else
            {
                keys.Add(change.Key);
            }
        }

        keys.UnionWith(TreeChanges.Between(_summaries, state.JobSummaries.Rows).Select(change => change.Key));
        var (waits, changed) = (new JobWaits(state), new List<FeedJob>());
        foreach (var key in keys.Union(WithOtherReasons(state)).ToList())
        {
            if (state.Jobs.Find(key)?.Record is not { } job)
            {
                continue;
            }

            List<string> reasons = [.. waits.Of(job).Select(wait => wait.Text)];
            _waiting.Remove(key, out var sent);
            if (reasons.Count > 0)
            {
                _waiting[key] = reasons;
            }

            if (keys.Contains(key) || !reasons.SequenceEqual(sent ?? []))
            {
                changed.Add(Describe(state, job, reasons));
            }
        }

        _jobs = state.Jobs.Rows;
        _summaries = state.JobSummaries.Rows;
        _evals = state.Evals.Rows;
        _deployments = state.Deployments.Rows;
        _nodes = state.Nodes.Count;
        return (changed, removed);
    }

    /// <summary>Gets the jobs whose reasons to wait may have changed.</summary>
    private IEnumerable<JobKey> WithOtherReasons(Snapshot state) =>
    [
        .. from change in TreeChanges.Between(_evals, state.Evals.Rows)
           let eval = (change.After ?? change.Before)!.Record
           select new JobKey(eval.Namespace, eval.JobID),
        .. from change in TreeChanges.Between(_deployments, state.Deployments.Rows)
           let deployment = (change.After ?? change.Before)!.Record
           select new JobKey(deployment.Namespace, deployment.JobID),
        .. _waiting.Keys.Where(_ => state.Nodes.Count != _nodes),
    ];

    private static FeedJob Describe(Snapshot state, Job job, IReadOnlyList<string> waitsFor)
    {
        var summary = state.JobSummaries.Find(new JobKey(job.Namespace, job.ID))?.Record.Summary;
        summary = summary is null ? null : WithoutReplaced(state, job, summary);
        var groups = summary?.Values.ToList() ?? [];
        var runsOnEveryNode = JobType.RunsOnEveryNode(job.Type);
        return new FeedJob(
            job.Namespace,
            job.ID,
            job.Type,
            job.Status,
            job.Stop,
            runsOnEveryNode ? null : job.TaskGroups?.Sum(group => group.Count) ?? 0,
            groups.Sum(group => group.Running),
            groups.Sum(group => group.Starting),
            groups.Sum(group => group.Queued),
            groups.Sum(group => group.Failed + group.Lost),
            groups.Sum(group => group.Lost),
            job.NodePool,
            CountMissing(state, job, summary),
            waitsFor);
    }

    /// <summary>The summary counts both an allocation that is still stopping and its replacement. This leaves out the first.</summary>
    private static Dictionary<string, TaskGroupSummary> WithoutReplaced(
        Snapshot state, Job job, IReadOnlyDictionary<string, TaskGroupSummary> summary)
    {
        // A replacement has the name of the allocation before it. A system job has that name on each node.
        (string Name, string Node) PlaceOf(Allocation alloc) => (alloc.Name, JobType.RunsOnEveryNode(job.Type) ? alloc.NodeID : "");

        var allocs = state.AllocsOfJob(new JobKey(job.Namespace, job.ID));
        var stopping = allocs.Where(alloc => alloc is { IsServerTerminal: true, ClientStatus: AllocClientStatus.Running }).ToList();
        var taken = stopping.Count == 0 ? [] : allocs.Where(alloc => !alloc.IsTerminal).Select(PlaceOf).ToHashSet();
        return summary.ToDictionary(group => group.Key, group =>
        {
            var ofGroup = stopping.FindAll(alloc => alloc.TaskGroup == group.Key);
            var placed = ofGroup.Count(alloc => taken.Contains(PlaceOf(alloc)));
            var replaced = Math.Min(ofGroup.Count, placed + group.Value.Queued);
            return group.Value with { Running = Math.Max(0, group.Value.Running - replaced) };
        });
    }

    private static long CountMissing(Snapshot state, Job job, IReadOnlyDictionary<string, TaskGroupSummary>? summary)
    {
        if (job.Stop || job.IsLaunchedLater)
        {
            return 0;
        }

        if (JobType.RunsOnEveryNode(job.Type))
        {
            var waiting = summary?.Values.Sum(group => group.Queued + group.Starting) ?? 0;
            return waiting + (job.Type == JobType.Sysbatch ? CountUnfinished(state, job) : 0);
        }

        return job.TaskGroups?.Sum(group => CountMissing(state, job, group, summary?.GetValueOrDefault(group.Name))) ?? 0;
    }

    /// <summary>Counts the allocations of a sysbatch job that have failed or were lost, and have not run again on their node.</summary>
    private static int CountUnfinished(Snapshot state, Job job) => state.AllocsOfJob(new JobKey(job.Namespace, job.ID))
        .Where(alloc => job.TaskGroups?.Any(group => group.Name == alloc.TaskGroup) is true)
        .GroupBy(alloc => (alloc.NodeID, alloc.TaskGroup))
        .Count(runs => runs.MaxBy(alloc => alloc.CreateIndex)!.ClientStatus is AllocClientStatus.Failed or AllocClientStatus.Lost);

    private static long CountMissing(Snapshot state, Job job, TaskGroup group, TaskGroupSummary? summary)
    {
        if (summary is null)
        {
            return group.Count;
        }

        if (job.Type != JobType.Batch)
        {
            return Math.Max(0, group.Count - summary.Running);
        }

        // The summary also counts the completed allocations of earlier versions.
        var finished = state.AllocsOfJob(new JobKey(job.Namespace, job.ID)).Count(alloc =>
            alloc.TaskGroup == group.Name && alloc.ClientStatus == AllocClientStatus.Complete && !JobWaits.IsOfEarlierRun(job, alloc));
        return Math.Max(summary.Queued + summary.Starting, group.Count - summary.Running - finished);
    }
}
