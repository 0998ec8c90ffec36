using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Requests allocations for those of a service or batch group that have failed, are lost, must move or are missing.</summary>
internal sealed class GroupReplacements(
    EvaluationRun run, TaskGroup group, GroupAllocs allocs, DeploymentPlan deployments, bool isInCanaryPhase)
{
    private readonly Job _job = run.Job!;
    private readonly ChangeCounts _changes = run.ChangesOf(group.Name);

    /// <remarks><paramref name="filled"/>: the number of places that the group's allocations take.</remarks>
    internal IEnumerable<PlacementRequest> Request(int filled, NameIndex names)
    {
        var requests = new List<PlacementRequest>();
        foreach (var alloc in allocs.RescheduleNow)
        {
            requests.Add(Reschedule(alloc));
        }

        // Nomad: only this evaluation leaves the place empty. Any later one fills it, even before the follow-up evaluation is due.
        var delays = group.StopsAfter > 0
            ? run.FollowUps!.Add(
                EvalTrigger.AllocFailure,
                Descriptions.EvalReschedule,
                allocs.Lost.Select(alloc => (alloc.ID, group.StoppedOnClient(run.Now))))
            : [];
        foreach (var alloc in allocs.Lost)
        {
            run.Stop(
                delays.TryGetValue(alloc.ID, out var later) ? alloc with { FollowupEvalID = later } : alloc,
                Descriptions.AllocLost,
                UpdateReason.Lost);
            _changes.Stop++;
            if (filled >= group.Count)
            {
                continue;
            }

            filled++;
            names.Use(alloc.Name);
            if (group.StopsAfter > 0)
            {
                continue;
            }

            requests.Add(ReplacementOf(alloc));
            _changes.Place++;
        }

        Migrate(requests);

        // Nomad: while canaries wait for their promotion, a higher count places nothing but canaries.
        for (; filled < GroupReconciler.Bounded(group.Count) && !deployments.IsHalted && !isInCanaryPhase; filled++)
        {
            requests.Add(new PlacementRequest(names.TakeFree(), group));
            _changes.Place++;
        }

        return requests.OrderBy(request => NameIndex.Of(request.Name));
    }

    private void Migrate(List<PlacementRequest> requests)
    {
        var byReschedule = allocs.Migrating.ToLookup(alloc => BatchStops.ObeysReschedule(alloc, _job, run.Inputs.Version));
        foreach (var alloc in BatchStops.Handle(run, group, byReschedule[true], _changes))
        {
            requests.Add(ReplacementOf(alloc) with { IsReschedule = true, ReplacesPrevious = true });
        }

        foreach (var alloc in byReschedule[false])
        {
            // Nomad: the versions that move an allocation whose node is away give another reason.
            var isAway = alloc.ClientStatus == AllocClientStatus.Unknown && !Reconnection.IsReturning(run, alloc);
            run.Stop(alloc, isAway ? Descriptions.AllocNotNeeded : Descriptions.AllocMigrating, UpdateReason.Migrate);
            _changes.Migrate++;
            if (alloc.DesiredTransition.MigrateDisablePlacement != true)
            {
                requests.Add(ReplacementOf(alloc));
            }
        }
    }

    private PlacementRequest ReplacementOf(Allocation previous)
    {
        var old = isInCanaryPhase && !AllocClassifier.IsCurrent(previous, _job) ? previous.Job : null;
        return new PlacementRequest(previous.Name, old?.FindGroup(group.Name) ?? group) { Previous = previous, OldJob = old };
    }

    private PlacementRequest Reschedule(Allocation alloc)
    {
        _changes.RescheduleNow++;
        _changes.Place++;
        if (alloc.ClientStatus == AllocClientStatus.Unknown)
        {
            _changes.Ignore++;
        }
        else
        {
            _changes.Stop++;
        }

        return ReplacementOf(alloc) with { IsReschedule = true, IsCanary = CanaryRules.Of([alloc], deployments, group).Count > 0 };
    }
}
