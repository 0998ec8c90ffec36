using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Compares the required with the existing allocations of a group in a service or batch job. It stops surplus allocations and requests
/// missing ones.
/// </summary>
/// <remarks><paramref name="mayStay"/>: whether the latest version of the job may run on the node of the allocation.</remarks>
internal sealed class GroupReconciler(
    EvaluationRun run, TaskGroup group, GroupAllocs allocs, DeploymentPlan deployments, Func<Allocation, bool> mayStay)
{
    // A stored or imported job can have any count. The limit is necessary because each request needs memory, even if no node has free
    // resources.
    internal const int MaxPlacements = 1_000_000;

    private readonly Job _job = run.Job!;
    private readonly ChangeCounts _changes = run.ChangesOf(group.Name);
    private readonly List<Allocation> _outdated = [];
    private readonly List<PlacementRequest> _requests = [];

    /// <summary>Gets the allocations that receive the new version without a restart.</summary>
    internal List<Allocation> InPlace { get; } = [];

    internal string Name => group.Name;

    /// <summary>Gets whether the group does not change, so that its deployment can be complete.</summary>
    internal bool IsSettled =>
        _requests.Count == 0
        && _outdated.Count == 0
        && InPlace.Count == 0
        && allocs.Lost.Count == 0
        && allocs.Migrating.Count == 0
        && allocs.RescheduleLater.Count == 0;

    /// <summary>Gets the allocations to place, in this order.</summary>
    internal IReadOnlyList<PlacementRequest> Requests => _requests;

    /// <summary>Gets whether only canaries get the new version. Nomad: this lasts until the promotion, even if nothing runs.</summary>
    private bool IsInCanaryPhase =>
        (_outdated.Count > 0 || deployments.AwaitsPromotion(group.Name))
        && group.Update is { Canary: > 0 }
        && DeploymentPlan.HasRollingUpdate(_job, group)
        && deployments.StateOf(group.Name) is not { Promoted: true };

    /// <param name="isFirstOfVersion">Whether the group has no allocation of the job's version yet.</param>
    internal void Reconcile(bool isFirstOfVersion)
    {
        _changes.Ignore += allocs.Of(AllocAction.Superseded).Count + allocs.Of(AllocAction.Fulfilled).Count
            + allocs.Of(AllocAction.FulfilledAndLost).Count;
        foreach (var alloc in allocs.Of(AllocAction.LostWhileStopping).Concat(allocs.Of(AllocAction.FulfilledAndLost)))
        {
            run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
        }

        StopStaleCanaries();
        StopLeavingCanaries();
        StopReconnected();
        StopSurplus();
        var canaries = TakeCanaries();
        var filled = allocs.Counted.Except(canaries).Count();
        var names = new NameIndex(_job.ID, group.Name);
        foreach (var alloc in allocs.Counted)
        {
            names.Use(alloc.Name);
        }

        SortByVersion();
        Disconnections.Handle(run, group, allocs, _changes);
        var missing = Math.Max(0, Bounded(group.Count) - filled);
        var placed = allocs.RescheduleNow.Count + (deployments.IsHalted ? Math.Min(missing, allocs.Lost.Count) : missing);
        Update(canaries, names, isFirstOfVersion, placed);
        Replace(filled, names);
    }

    private void StopStaleCanaries()
    {
        foreach (var alloc in allocs.Kept.ToList())
        {
            if (!CanaryRules.IsStale(alloc, deployments, run.State))
            {
                continue;
            }

            Stop(alloc);
        }
    }

    /// <summary>Nomad: a canary that is lost or drained has no replacement. A new one is placed if there is an old allocation.</summary>
    private void StopLeavingCanaries()
    {
        foreach (var canary in CanaryRules.Of(allocs.Lost, deployments, group))
        {
            allocs.Remove(canary);
            run.Stop(canary, Descriptions.AllocLost, UpdateReason.Lost);
            _changes.Stop++;
        }

        foreach (var canary in CanaryRules.Of(allocs.Migrating, deployments, group))
        {
            allocs.Remove(canary);
            run.Stop(canary, Descriptions.AllocMigrating, UpdateReason.Migrate);
            _changes.Stop++;
        }
    }

    private void StopReconnected()
    {
        foreach (var (alloc, description) in Reconnection.ToStop(group, allocs.Kept))
        {
            Stop(alloc, description);
        }

        // Nomad: an allocation of an older version is not updated when its node comes back. It stops, even if nothing can replace it.
        foreach (var alloc in allocs.Kept.FindAll(alloc => IsReturning(alloc) && !AllocClassifier.IsCurrent(alloc, _job)))
        {
            Stop(alloc);
        }
    }

    private bool IsReturning(Allocation alloc) =>
        (alloc.IsBack || alloc.ClientStatus == AllocClientStatus.Unknown)
        && run.FindNode(alloc.NodeID) is { Status: NodeStatus.Initializing or NodeStatus.Ready };

    private void StopSurplus()
    {
        var canaries = CanaryRules.Of(allocs.Stoppable, deployments, group);
        var surplus = allocs.Counted.Count() - canaries.Count - Bounded(group.Count);
        foreach (var alloc in Surplus.Choose(_job, allocs.Migrating, allocs.Stoppable.Except(canaries), surplus))
        {
            Stop(alloc);
        }
    }

    private void Stop(Allocation alloc, string description = Descriptions.AllocNotNeeded)
    {
        allocs.Remove(alloc);
        run.Stop(alloc, description);
        _changes.Stop++;
    }

    /// <summary>
    /// Canaries that wait for their promotion are added to the count of the group. Nomad: a failed canary is replaced only if it was never
    /// healthy, and if its deployment has not failed.
    /// </summary>
    private List<Allocation> TakeCanaries()
    {
        var canaries = CanaryRules.Of(allocs.Stoppable, deployments, group);
        foreach (var canary in canaries)
        {
            var staysFailed = canary.IsClientTerminal && (canary.DeploymentStatus!.Healthy == true || deployments.HasFailed);
            if (staysFailed || allocs.Kept.Contains(canary))
            {
                allocs.Remove(canary);
                _changes.Ignore++;
            }
        }

        return canaries;
    }

    private void SortByVersion()
    {
        foreach (var alloc in allocs.Kept)
        {
            if (AllocClassifier.IsCurrent(alloc, _job))
            {
                _changes.Ignore++;
                Reconnect(alloc);
            }
            else if (CanUpdateInPlace(alloc))
            {
                InPlace.Add(alloc);
            }
            else
            {
                _outdated.Add(alloc);
            }
        }

        // A failed allocation cannot be updated in place. If a new version replaces it, the replacement does not wait for the reschedule
        // delay. Before a promotion, the new version does not replace it.
        foreach (var alloc in allocs.RescheduleLater.ToList())
        {
            if (AllocClassifier.IsCurrent(alloc, _job) || CanUpdateInPlace(alloc) || deployments.AwaitsPromotion(group.Name))
            {
                _changes.Ignore++;
                continue;
            }

            allocs.RescheduleLater.Remove(alloc);
            _outdated.Add(alloc);
        }

        // Nomad: an unknown allocation is updated in place even if it has been replaced.
        var replaced = allocs.Of(AllocAction.Superseded).FindAll(alloc =>
            alloc is { IsServerTerminal: false, ClientStatus: AllocClientStatus.Unknown, NextAllocation.Length: > 0 }
            && !AllocClassifier.IsCurrent(alloc, _job)
            && CanUpdateInPlace(alloc));
        InPlace.AddRange(replaced);
        _changes.Ignore -= replaced.Count;
        _changes.InPlaceUpdate += InPlace.Count;
    }

    /// <summary>Nomad: the reconnection is recorded when the node is ready again, and not when its client reports the allocation.</summary>
    private void Reconnect(Allocation alloc)
    {
        if (!alloc.IsBack || run.FindNode(alloc.NodeID) is not { Status: NodeStatus.Ready })
        {
            return;
        }

        var state = new AllocState { Value = alloc.ClientStatus, Time = run.Now };
        run.Plan.Update(alloc with { AllocStates = [.. alloc.AllocStates ?? [], state], FollowupEvalID = "" }, UpdateReason.Reconnected);
        _changes.Reconnect++;
    }

    private bool CanUpdateInPlace(Allocation alloc) =>
        alloc.Job is { } old && !SpecChanges.NeedReplacement(old, _job, group.Name, run.Inputs.Version) && mayStay(alloc);

    private void Update(List<Allocation> canaries, NameIndex names, bool isFirstOfVersion, int placed)
    {
        var inCanaryPhase = IsInCanaryPhase;
        if (DeploymentPlan.HasRollingUpdate(_job, group) && (isFirstOfVersion || _outdated.Count > 0 || InPlace.Count > 0))
        {
            deployments.AddGroup(group, group.Count, inCanaryPhase ? group.Update!.Canary : 0);
        }

        var replaced = inCanaryPhase ? 0 : Math.Min(_outdated.Count, Math.Max(0, RollingLimit() - placed));
        if (inCanaryPhase && _outdated.Count > 0)
        {
            RequestCanaries(canaries, names);
        }

        foreach (var alloc in _outdated.Take(replaced))
        {
            _requests.Add(new PlacementRequest(alloc.Name, group) { Previous = alloc, ReplacesPrevious = true });
        }

        _changes.DestructiveUpdate += replaced;
        _changes.Ignore += _outdated.Count - replaced;
    }

    private void RequestCanaries(List<Allocation> placed, NameIndex names)
    {
        if (deployments.IsHalted)
        {
            return;
        }

        // Nomad: a canary has the name of an old allocation that has no canary yet.
        placed.ForEach(canary => names.Use(canary.Name));
        var oldNames = new Queue<string>(_outdated.Select(alloc => alloc.Name).Except(placed.Select(canary => canary.Name)));
        for (var i = placed.Count; i < Bounded(group.Update!.Canary); i++)
        {
            var name = oldNames.TryDequeue(out var old) ? old : names.TakeFree();
            _requests.Add(new PlacementRequest(name, group) { IsCanary = true });
            _changes.Canary++;
        }
    }

    /// <summary>
    /// Nomad: the limit includes new allocations. Allocations of the deployment that are not healthy yet are subtracted. After an unhealthy
    /// one, no further allocation is updated.
    /// </summary>
    private int RollingLimit()
    {
        if (!DeploymentPlan.HasRollingUpdate(_job, group))
        {
            return int.MaxValue;
        }

        var deployed = allocs.Kept.FindAll(alloc => alloc.DeploymentID == deployments.CurrentId);
        if (deployments.IsHalted || deployed.Exists(alloc => alloc.DeploymentStatus?.Healthy == false))
        {
            return 0;
        }

        return Math.Max(0, Bounded(group.Update!.MaxParallel) - deployed.Count(alloc => alloc.DeploymentStatus?.Healthy is null));
    }

    private void Replace(int filled, NameIndex names)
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
        for (; filled < Bounded(group.Count) && !deployments.IsHalted && !IsInCanaryPhase; filled++)
        {
            requests.Add(new PlacementRequest(names.TakeFree(), group));
            _changes.Place++;
        }

        _requests.AddRange(requests.OrderBy(request => NameIndex.Of(request.Name)));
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
            var isAway = alloc.ClientStatus == AllocClientStatus.Unknown && !IsReturning(alloc);
            run.Stop(alloc, isAway ? Descriptions.AllocNotNeeded : Descriptions.AllocMigrating, UpdateReason.Migrate);
            _changes.Migrate++;
            if (alloc.DesiredTransition.MigrateDisablePlacement != true)
            {
                requests.Add(ReplacementOf(alloc));
            }
        }
    }

    private static int Bounded(long number) => (int)Math.Clamp(number, 0, MaxPlacements);

    private PlacementRequest ReplacementOf(Allocation previous)
    {
        var old = IsInCanaryPhase && !AllocClassifier.IsCurrent(previous, _job) ? previous.Job : null;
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

internal static class CanaryRules
{
    /// <summary>Gets the canaries of the current deployment that wait for their promotion.</summary>
    internal static List<Allocation> Of(IEnumerable<Allocation> allocs, DeploymentPlan deployments, TaskGroup group)
    {
        if (deployments.CurrentId is not { } current || !deployments.AwaitsPromotion(group.Name))
        {
            return [];
        }

        return [.. allocs.Where(alloc => alloc.DeploymentStatus is { Canary: true } && alloc.DeploymentID == current)];
    }

    /// <summary>Gets whether the allocation is a canary that was never promoted and whose deployment has failed or was replaced.</summary>
    internal static bool IsStale(Allocation alloc, DeploymentPlan deployments, ISchedulerState state)
    {
        if (alloc.DeploymentStatus is not { Canary: true })
        {
            return false;
        }

        if (alloc.DeploymentID == deployments.CurrentId)
        {
            return deployments.HasFailed;
        }

        var latest = state.LatestDeployment(alloc.Namespace, alloc.JobID);
        return latest?.ID != alloc.DeploymentID || latest.TaskGroups?.GetValueOrDefault(alloc.TaskGroup) is { Promoted: false };
    }
}

/// <summary>Selects the allocations to stop if a group has too many.</summary>
internal static class Surplus
{
    /// <summary>
    /// Nomad: allocations that must leave their node anyway come first, then older versions whose name also has a newer one, and then those
    /// with the highest index in their name.
    /// </summary>
    internal static List<Allocation> Choose(Job job, IEnumerable<Allocation> migrating, IEnumerable<Allocation> others, int count)
    {
        if (count <= 0)
        {
            return [];
        }

        var staying = others.ToList();
        var newNames = staying.Where(alloc => AllocClassifier.IsCurrent(alloc, job)).Select(alloc => alloc.Name).ToHashSet();
        var ordered = staying
            .OrderByDescending(alloc => !AllocClassifier.IsCurrent(alloc, job) && newNames.Contains(alloc.Name))
            .ThenByDescending(alloc => NameIndex.Of(alloc.Name))
            .ThenBy(alloc => alloc.CreateIndex)
            .ThenBy(alloc => alloc.ID, StringComparer.Ordinal);
        return [.. migrating.Concat(ordered).Take(count)];
    }
}
