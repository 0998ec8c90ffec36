using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The places for allocations that a group of a system or sysbatch job has on each node. The index in an allocation's name is its slot.
/// </summary>
internal static class SystemSlots
{
    /// <summary>Only a job that was not validated can be a system job with a count above 1. It has one slot.</summary>
    internal static int CountOf(Job job, TaskGroup group) =>
        (int)Math.Clamp(group.Count, 0, job.Type == JobType.Sysbatch ? GroupReconciler.MaxPlacements : 1);

    /// <summary>An allocation of a seed can have any name. If its own version has no such slot, it takes the first one.</summary>
    internal static int Of(Allocation alloc) =>
        alloc.Job?.Type == JobType.Sysbatch && NameIndex.Of(alloc.Name) is > 0 and var index && index < alloc.Group?.Count ? index : 0;
}
