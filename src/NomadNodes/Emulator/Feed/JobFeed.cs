using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Finds the jobs that have changed since the last call of one feed, also by their summaries.</summary>
internal sealed class JobFeed
{
    private SortedTree<JobKey, Row<Job>> _jobs = SortedTree<JobKey, Row<Job>>.Empty;
    private SortedTree<JobKey, Row<JobSummary>> _summaries = SortedTree<JobKey, Row<JobSummary>>.Empty;

    public (List<FeedJob> Changed, List<FeedJobName> Removed) Read(Snapshot state)
    {
        var keys = new HashSet<JobKey>();
        var removed = new List<FeedJobName>();
        foreach (var change in TreeChanges.Between(_jobs, state.Jobs.Rows))
        {
            if (change.After is null)
            {
                removed.Add(new FeedJobName(change.Key.Namespace, change.Key.ID));
            }
            else
            {
                keys.Add(change.Key);
            }
        }

        keys.UnionWith(TreeChanges.Between(_summaries, state.JobSummaries.Rows).Select(change => change.Key));
        (_jobs, _summaries) = (state.Jobs.Rows, state.JobSummaries.Rows);
        return ([.. keys.Select(key => state.Jobs.Find(key)?.Record).OfType<Job>().Select(job => Describe(state, job))], removed);
    }

    private static FeedJob Describe(Snapshot state, Job job)
    {
        var summary = state.JobSummaries.Find(new JobKey(job.Namespace, job.ID))?.Record.Summary;
        var groups = summary?.Values.ToList() ?? [];
        var runsOnEveryNode = job.Type is JobType.System or JobType.Sysbatch;
        var missing = job.Stop || job.IsLaunchedLater ? 0
            : runsOnEveryNode ? groups.Sum(group => group.Queued + group.Starting)
            : job.TaskGroups?.Sum(group => summary?.GetValueOrDefault(group.Name) is { } has
                ? Math.Max(0, group.Count - has.Running - (job.Type == JobType.Batch ? has.Complete : 0))
                : group.Count) ?? 0;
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
            job.NodePool,
            missing);
    }
}
