using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Keeps or stops the allocations of a system or sysbatch group, and counts that for the plan.</summary>
internal sealed class SystemChanges(EvaluationRun run, Job job, TaskGroup group)
{
    /// <summary>Counts are reported only for groups with changes.</summary>
    internal ChangeCounts Counts => field ??= run.ChangesOf(group.Name);

    /// <summary>
    /// Nomad: an allocation of a system job counts as placed as long as it exists. An allocation of a sysbatch job counts only when it is
    /// new.
    /// </summary>
    internal void Ignore()
    {
        Counts.Ignore++;
        Counts.Place += job.Type == JobType.Sysbatch ? 0 : 1;
    }

    internal void Migrate(Allocation alloc)
    {
        run.Stop(alloc, Descriptions.AllocNodeTainted, UpdateReason.Migrate);
        Counts.Migrate++;
    }

    internal void Stop(Allocation alloc, string description)
    {
        run.Stop(alloc, description);
        Counts.Stop++;
    }
}
