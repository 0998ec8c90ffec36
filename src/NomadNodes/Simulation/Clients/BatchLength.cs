using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Decides how long the main tasks of a batch job run if they have no <c>run_for</c>.</summary>
internal static class BatchLength
{
    /// <summary>
    /// The StatusDescription of the evaluation that a seed creates for the unfinished batch work of a real cluster. Because the mark is
    /// a part of the state, it holds after a restart, a restore and an import, and in the copy of a rehearsal.
    /// </summary>
    public const string CopiedWork = "copied from another cluster";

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
            || state.EvalsOfJob(new JobKey(alloc.Namespace, alloc.JobID)).Any(eval => eval.StatusDescription == CopiedWork);
        return isEndless ? DueTime.Longest : Default;
    }
}
