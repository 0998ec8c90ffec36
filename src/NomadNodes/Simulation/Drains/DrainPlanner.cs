using NomadNodes.Model;

namespace NomadNodes.Simulation;

/// <summary>Decides which allocations a drain moves. The decisions depend only on the snapshot.</summary>
internal static class DrainPlanner
{
    /// <summary>
    /// Nomad: at the deadline, all live allocations are moved, including those of system jobs unless they are ignored. Batch allocations
    /// are not replaced, except in older versions.
    /// </summary>
    public static IReadOnlyList<DrainMark> Forced(Node node, IEnumerable<Allocation> allocs, ApiVersion version)
    {
        List<DrainMark> marks = [];
        foreach (var alloc in allocs)
        {
            if (!alloc.IsTerminal && !IsIgnored(node, alloc))
            {
                marks.Add(Final(alloc, version));
            }
        }

        return marks;
    }

    /// <summary>
    /// Nomad: a drain is complete when only allocations of system jobs and CSI plugins remain. An allocation that should stop counts until
    /// its client reports that it has stopped.
    /// </summary>
    public static bool IsDone(IEnumerable<Allocation> allocs)
    {
        foreach (var alloc in allocs)
        {
            if (!alloc.IsClientTerminal && !StopsLast(alloc.Job))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Nomad: one task with a CSI plugin makes the whole job a plugin, which other allocations may need until they stop.</summary>
    public static bool StopsLast(Job? job) =>
        job is not null
        && (job.Type == JobType.System
            || job.TaskGroups?.Any(static group => group.Tasks?.Any(static task => task.CSIPluginConfig is not null) == true) == true);

    /// <summary>Gets the allocations that are stopped when all others have ended.</summary>
    public static IReadOnlyList<DrainMark> Last(Node node, IEnumerable<Allocation> allocs, ApiVersion version)
    {
        List<DrainMark> marks = [];
        foreach (var alloc in allocs)
        {
            if (!alloc.IsTerminal && !alloc.IsMigrating && StopsLast(alloc.Job) && !IsIgnored(node, alloc))
            {
                marks.Add(Final(alloc, version));
            }
        }

        return marks;
    }

    /// <summary>
    /// Gets the allocations of a service job that can move now. Nomad: for each group, this is the number of healthy allocations above the
    /// minimum in its migrate block. Allocations count as healthy if their health is known, whether it is good or bad, on any node, and if
    /// they are not already moving. Allocations that the job itself has stopped also move, as long as their client runs them.
    /// </summary>
    /// <param name="job">The current job.</param>
    /// <param name="allocs">All allocations of the job, ordered by ID.</param>
    /// <param name="isDraining">Returns whether a node is draining.</param>
    /// <param name="isMoving">Returns whether an allocation is about to be marked.</param>
    public static IReadOnlyList<DrainMark> Movable(
        Job job, IReadOnlyCollection<Allocation> allocs, Func<string, bool> isDraining, Func<string, bool> isMoving)
    {
        List<DrainMark> marks = [];
        foreach (var group in job.TaskGroups ?? [])
        {
            var staying = allocs
                .Where(alloc => alloc.TaskGroup == group.Name && !alloc.IsClientTerminal && !alloc.IsMigrating && !isMoving(alloc.ID))
                .ToList();
            var healthy = staying.Count(static alloc => !alloc.IsServerTerminal && alloc.DeploymentStatus?.Healthy is not null);
            var allowed = (int)Math.Clamp(healthy - (group.Count - (group.Migrate?.MaxParallel ?? 1)), 0, staying.Count);
            marks.AddRange(staying
                .Where(alloc => isDraining(alloc.NodeID))
                .Take(allowed)
                .Select(static alloc => new DrainMark(UuidKey.Of(alloc.ID), false)));
        }

        return marks;
    }

    private static DrainMark Final(Allocation alloc, ApiVersion version) =>
        new(UuidKey.Of(alloc.ID), alloc.Job?.Type == JobType.Batch && !version.Has(VersionRules.DrainedBatchIsReplaced));

    private static bool IsIgnored(Node node, Allocation alloc) =>
        alloc.Job?.Type == JobType.System && node.DrainStrategy?.IgnoreSystemJobs == true;
}
