using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Decides how long the main tasks of a batch job run if they have no <c>run_for</c>.</summary>
internal static class BatchLength
{
    private static readonly TimeSpan Default = TimeSpan.FromSeconds(10);

    /// <summary>Returns null if the job is no batch job, so that its tasks do not end by themselves.</summary>
    public static TimeSpan? Of(Allocation alloc, Snapshot state, SimulationSettings settings)
    {
        if (alloc.Job?.Type is not (JobType.Batch or JobType.Sysbatch))
        {
            return null;
        }

        if (settings.BatchDuration is { } stated)
        {
            return stated;
        }

        // Real work can take days. If it ended by a default, a drain would pass that kills it in the original.
        var isEndless = settings.EndlessJobs?.Contains((alloc.Namespace, alloc.JobID)) is true
            || CopiedWork.IsMarked(new JobKey(alloc.Namespace, alloc.JobID), state);
        return isEndless ? DueTime.Longest : Default;
    }
}
