using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Stops the allocations of a service or batch group that get no replacement.</summary>
internal sealed class GroupStops(EvaluationRun run, TaskGroup group, GroupAllocs allocs, DeploymentPlan deployments)
{
    private readonly Job _job = run.Job!;
    private readonly ChangeCounts _changes = run.ChangesOf(group.Name);

    internal void Apply()
    {
        foreach (var alloc in allocs.Of(AllocAction.LostWhileStopping).Concat(allocs.Of(AllocAction.FulfilledAndLost)))
        {
            run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
        }

        StopStaleCanaries();
        StopLeavingCanaries();
        StopReconnected();
        StopSurplus();
    }

    /// <summary>A failed one stops too. Otherwise, it would count towards the group, and a running allocation would be surplus.</summary>
    private void StopStaleCanaries()
    {
        List<Allocation> candidates = [.. allocs.Kept, .. allocs.RescheduleNow, .. allocs.RescheduleLater];
        foreach (var alloc in candidates.FindAll(alloc => CanaryRules.IsStale(alloc, deployments, run.State)))
        {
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
        foreach (var alloc in allocs.Kept.FindAll(alloc => Reconnection.IsReturning(run, alloc) && !AllocClassifier.IsCurrent(alloc, _job)))
        {
            Stop(alloc);
        }
    }

    /// <summary>Nomad: unknown allocations are no surplus, unless the count is 0. They are replaced only up to the count.</summary>
    private void StopSurplus()
    {
        var canaries = CanaryRules.Of(allocs.Stoppable, deployments, group);
        var unknown = allocs.Stoppable.Where(alloc => alloc.ClientStatus == AllocClientStatus.Unknown && group.Count > 0);
        var exempt = canaries.Union(unknown).ToList();
        var freePlaces = GroupReconciler.Bounded(group.Count) - (allocs.Counted.Count() - exempt.Count);
        foreach (var alloc in Surplus.Choose(_job, allocs.Migrating, allocs.Stoppable.Except(exempt), count: -freePlaces))
        {
            Stop(alloc);
        }

        var due = exempt.Except(canaries).Intersect(allocs.RescheduleNow).ToList();
        foreach (var alloc in due.Skip(Math.Max(0, freePlaces)))
        {
            allocs.Remove(alloc);
            allocs.Kept.Add(alloc);
        }
    }

    private void Stop(Allocation alloc, string description = Descriptions.AllocNotNeeded)
    {
        allocs.Remove(alloc);
        run.Stop(alloc, description);
        _changes.Stop++;
    }
}

/// <summary>Selects the allocations to stop if a group has too many.</summary>
internal static class Surplus
{
    /// <summary>
    /// Nomad: allocations that must leave their node anyway come first, then older versions whose name also has a newer one, and then those
    /// with the highest index in their name. Of two with one name, the one that has come back from a disconnection stays.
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
            .ThenBy(alloc => alloc.WasUnknown)
            .ThenBy(alloc => alloc.CreateIndex)
            .ThenBy(alloc => alloc.ID, StringComparer.Ordinal);
        return [.. migrating.Concat(ordered).Take(count)];
    }
}
