using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The metrics of jobs: the number of jobs by status, and the allocations of each group by status.</summary>
internal static class JobMetrics
{
    private static readonly string[] Statuses = [JobStatus.Pending, JobStatus.Running, JobStatus.Dead];

    public static IEnumerable<Metric> Of(Snapshot state) => [.. ByStatus(state), .. Summaries(state)];

    private static IEnumerable<Metric> ByStatus(Snapshot state)
    {
        var counts = Statuses.ToDictionary(status => status, _ => 0);
        foreach (var job in state.Jobs.Rows.Records())
        {
            if (counts.TryGetValue(job.Status, out var count))
            {
                counts[job.Status] = count + 1;
            }
        }

        return counts.Select(one => new Metric("nomad.nomad.job_status." + one.Key, one.Value));
    }

    private static List<Metric> Summaries(Snapshot state)
    {
        var metrics = new List<Metric>();
        foreach (var jobSummary in state.JobSummaries.Rows.Records())
        {
            foreach (var (group, summary) in jobSummary.Summary ?? new Dictionary<string, TaskGroupSummary>())
            {
                Add(metrics, jobSummary, group, summary);
            }
        }

        return metrics;
    }

    private static void Add(List<Metric> metrics, JobSummary job, string group, TaskGroupSummary summary)
    {
        MetricLabel[] labels = [new("job", job.JobID), new("namespace", job.Namespace), new("task_group", group)];
        metrics.Add(new("nomad.nomad.job_summary.queued", summary.Queued, labels));
        metrics.Add(new("nomad.nomad.job_summary.complete", summary.Complete, labels));
        metrics.Add(new("nomad.nomad.job_summary.failed", summary.Failed, labels));
        metrics.Add(new("nomad.nomad.job_summary.running", summary.Running, labels));
        metrics.Add(new("nomad.nomad.job_summary.starting", summary.Starting, labels));
        metrics.Add(new("nomad.nomad.job_summary.lost", summary.Lost, labels));
        metrics.Add(new("nomad.nomad.job_summary.unknown", summary.Unknown, labels));
    }
}
