using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Brings the allocations of a service or batch group to the job's version: in place, with canaries, or in turns.</summary>
/// <remarks><paramref name="mayStay"/>: whether the latest version of the job may run on the node of the allocation.</remarks>
internal sealed class GroupUpdate(
    EvaluationRun run, TaskGroup group, GroupAllocs allocs, DeploymentPlan deployments, Func<Allocation, bool> mayStay)
{
    private readonly Job _job = run.Job!;
    private readonly ChangeCounts _changes = run.ChangesOf(group.Name);
    private readonly List<Allocation> _outdated = [];

    /// <summary>Gets the allocations that receive the new version without a restart.</summary>
    internal List<Allocation> InPlace { get; } = [];

    /// <summary>Gets the canaries, and the replacements of outdated allocations.</summary>
    internal List<PlacementRequest> Requests { get; } = [];

    internal bool HasOldVersions => _outdated.Count > 0 || InPlace.Count > 0;

    /// <summary>Gets whether only canaries get the new version. Nomad: this lasts until the promotion, even if nothing runs.</summary>
    internal bool IsInCanaryPhase =>
        (_outdated.Count > 0 || deployments.AwaitsPromotion(group.Name))
        && group.Update is { Canary: > 0 }
        && DeploymentPlan.HasRollingUpdate(_job, group)
        && deployments.StateOf(group.Name) is not { Promoted: true };

    internal void SortByVersion()
    {
        foreach (var alloc in allocs.Kept)
        {
            if (AllocClassifier.IsCurrent(alloc, _job) || KeepsOldVersion(alloc))
            {
                _changes.Ignore++;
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

        // If a new version replaces a failed allocation, that does not wait for the reschedule delay, but it does for a promotion.
        foreach (var alloc in allocs.RescheduleLater)
        {
            if (AllocClassifier.IsCurrent(alloc, _job) || KeepsOldVersion(alloc) || deployments.AwaitsPromotion(group.Name))
            {
                _changes.Ignore++;
                continue;
            }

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

    /// <remarks><paramref name="placed"/>: the number of allocations that the group gets for other reasons.</remarks>
    internal void Request(List<Allocation> canaries, NameIndex names, bool isFirstOfVersion, int placed)
    {
        var inCanaryPhase = IsInCanaryPhase;
        if (DeploymentPlan.HasRollingUpdate(_job, group) && (isFirstOfVersion || HasOldVersions))
        {
            var wanted = group.Count - allocs.Kept.Concat(allocs.RescheduleLater).Count(KeepsOldVersion);
            // Nomad: the deployment also waits for unknown allocations that stay beyond a lowered count.
            var total = Math.Max(wanted, InPlace.Intersect(allocs.Kept).Count());
            deployments.AddGroup(group, total, inCanaryPhase ? group.Update!.Canary : 0);
        }

        var replaced = inCanaryPhase ? 0 : Math.Min(_outdated.Count, Math.Max(0, RollingLimit() - placed));
        if (inCanaryPhase && _outdated.Count > 0)
        {
            RequestCanaries(canaries, names);
        }

        // Nomad: a failed allocation has its turn by its name, like the others. Until then, it is still rescheduled.
        foreach (var alloc in _outdated.OrderBy(alloc => NameIndex.Of(alloc.Name)).Take(replaced))
        {
            allocs.RescheduleLater.Remove(alloc);
            Requests.Add(new PlacementRequest(alloc.Name, group) { Previous = alloc, ReplacesPrevious = true });
        }

        _changes.DestructiveUpdate += replaced;
        _changes.Ignore += _outdated.Count - replaced;
    }

    private bool CanUpdateInPlace(Allocation alloc) => HasSameTasks(alloc) && mayStay(alloc);

    /// <summary>Nomad: an update and its deployment leave out a failed allocation, unless its tasks have changed.</summary>
    private bool KeepsOldVersion(Allocation alloc) =>
        alloc.IsClientTerminal && !AllocClassifier.IsCurrent(alloc, _job) && HasSameTasks(alloc);

    private bool HasSameTasks(Allocation alloc) =>
        alloc.Job is { } old && !SpecChanges.NeedReplacement(old, _job, group.Name, run.Inputs.Version);

    private void RequestCanaries(List<Allocation> placed, NameIndex names)
    {
        if (deployments.IsHalted)
        {
            return;
        }

        // Nomad: a canary has the name of an old allocation that has no canary yet.
        placed.ForEach(canary => names.Use(canary.Name));
        var oldNames = new Queue<string>(_outdated.Select(alloc => alloc.Name).Except(placed.Select(canary => canary.Name)));
        for (var i = placed.Count; i < GroupReconciler.Bounded(group.Update!.Canary); i++)
        {
            var name = oldNames.TryDequeue(out var old) ? old : names.TakeFree();
            Requests.Add(new PlacementRequest(name, group) { IsCanary = true });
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

        // An allocation that has failed or whose node is away keeps its turn until it is replaced.
        List<Allocation> staying = [.. allocs.Kept, .. allocs.RescheduleLater, .. allocs.Disconnecting];
        var deployed = staying.FindAll(alloc => alloc.DeploymentID == deployments.CurrentId);
        if (deployments.IsHalted || deployed.Exists(alloc => alloc.DeploymentStatus?.Healthy == false))
        {
            return 0;
        }

        var starting = deployed.Count(alloc => alloc.DeploymentStatus?.Healthy is null);
        return Math.Max(0, GroupReconciler.Bounded(group.Update!.MaxParallel) - starting);
    }
}
