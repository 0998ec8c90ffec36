using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Stops the allocations of a stopped job, or of a group or a slot that the job no longer has.</summary>
internal static class JobStop
{
    internal static void All(EvaluationRun run)
    {
        foreach (var group in run.Job?.TaskGroups ?? [])
        {
            run.ChangesOf(group.Name);
        }

        Stop(run, run.Allocs);
    }

    internal static void RemovedGroups(EvaluationRun run)
    {
        var groups = (run.Job?.TaskGroups ?? []).Select(group => group.Name).ToHashSet();
        Stop(run, run.Allocs.Where(alloc => !groups.Contains(alloc.TaskGroup)));
    }

    /// <summary>
    /// Nomad: in a service or batch job, a group that was removed or scaled to 0 also stops its allocations that have already ended.
    /// </summary>
    internal static void EndedOfEmptyGroups(EvaluationRun run, Job job)
    {
        var stopsAtZero = job.Type != JobType.Batch || !run.Inputs.Version.Has(VersionRules.BatchScaledToZeroKeepsEndedWork);
        foreach (var alloc in run.Allocs.Where(alloc => alloc.IsClientTerminal && !alloc.IsServerTerminal))
        {
            if (job.FindGroup(alloc.TaskGroup) is not { } group || (group.Count == 0 && stopsAtZero))
            {
                run.Stop(alloc, Descriptions.AllocNotNeeded);
                run.ChangesOf(alloc.TaskGroup).Stop++;
            }
        }
    }

    internal static void Stop(EvaluationRun run, IEnumerable<Allocation> allocs)
    {
        foreach (var alloc in allocs)
        {
            if (alloc.IsClientTerminal || alloc.StaysUnknown)
            {
                continue;
            }

            var isGone = AllocClassifier.IsGone(run.FindNode(alloc.NodeID));
            if (isGone)
            {
                run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
            }
            else if (!alloc.IsServerTerminal)
            {
                run.Stop(alloc, Descriptions.AllocNotNeeded);
            }

            if (!alloc.IsServerTerminal)
            {
                run.ChangesOf(alloc.TaskGroup).Stop++;
            }
        }
    }
}
