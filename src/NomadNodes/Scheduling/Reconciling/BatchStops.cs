using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Handles batch allocations that were stopped with <c>reschedule=true</c>, as <c>nomad alloc stop</c> does. Nomad: the reschedule policy
/// decides about the replacement. Only this evaluation leaves a place empty; any later one fills it, without counting an attempt.
/// </summary>
internal static class BatchStops
{
    internal static bool ObeysReschedule(Allocation alloc, Job job, ApiVersion version) =>
        job.Type == JobType.Batch
        && alloc.DesiredTransition is { Reschedule: true, MigrateDisablePlacement: not true }
        && !version.Has(VersionRules.StoppedBatchIgnoresReschedule);

    /// <summary>Returns the allocations whose replacement is due, and stops the others.</summary>
    internal static List<Allocation> Handle(EvaluationRun run, TaskGroup group, IEnumerable<Allocation> allocs, ChangeCounts changes)
    {
        List<Allocation> dueNow = [];
        List<(Allocation Alloc, Timestamp Due)> later = [];
        foreach (var alloc in allocs)
        {
            changes.Migrate++;
            if (ReplacementDue(alloc, group) is not { } due)
            {
                run.Stop(alloc, Descriptions.AllocMigrating, UpdateReason.Migrate);
            }
            else if (due <= run.Now.AddNanoseconds(AllocClassifier.RescheduleWindow))
            {
                dueNow.Add(alloc);
            }
            else
            {
                later.Add((alloc, due));
            }
        }

        var followUps = run.FollowUps!.Add(
            EvalTrigger.AllocReschedule, Descriptions.EvalReschedule, later.Select(entry => (entry.Alloc.ID, entry.Due)));
        foreach (var (alloc, _) in later)
        {
            run.Stop(alloc with { FollowupEvalID = followUps[alloc.ID] }, Descriptions.AllocMigrating, UpdateReason.Migrate);
        }

        changes.RescheduleLater += later.Count;
        changes.Place += dueNow.Count;
        return dueNow;
    }

    /// <summary>Returns null if there is no replacement. Nomad: one that has found no node is not tried again.</summary>
    private static Timestamp? ReplacementDue(Allocation alloc, TaskGroup group) =>
        alloc.RescheduleTracker?.LastReschedule == Rescheduling.NoPlacement
            ? null
            : Rescheduling.Next(alloc, alloc.Group?.ReschedulePolicy ?? group.ReschedulePolicy, Rescheduling.FailedAt(alloc));
}
