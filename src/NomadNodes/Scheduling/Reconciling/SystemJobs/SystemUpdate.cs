using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Brings the allocations of a system or sysbatch group to the job's version: in place, with canaries, or in turns.</summary>
/// <remarks><paramref name="staggered"/>: paces the update of all groups, or is null if a deployment does that.</remarks>
internal sealed class SystemUpdate(
    EvaluationRun run,
    Job job,
    TaskGroup group,
    DeploymentPlan deployments,
    StaggeredUpdate? staggered,
    SystemPlacements placements,
    SystemChanges changes)
{
    private readonly List<(PlacementNode Node, Allocation Previous)> _awaitingCanaries = [];
    private long? _rollingLeft;

    /// <summary>Gets the allocations that receive the new version without a restart.</summary>
    internal List<Allocation> InPlace { get; } = [];

    /// <summary>
    /// Gets whether a candidate node has an allocation of an older version. The healthy ones of a deployment do not show that, because they
    /// include those of nodes that have left.
    /// </summary>
    internal bool HasOldVersions { get; private set; }

    internal bool HasDeployment => staggered is null && DeploymentPlan.HasRollingUpdate(job, group);

    /// <summary>Nomad: a node that returns after the deployment's end gets no canary.</summary>
    private bool BeginsWithCanaries =>
        HasDeployment && group.Update!.Canary > 0 && !deployments.IsOver && deployments.StateOf(group.Name) is not { Promoted: true };

    internal bool NeedsReplacement(Allocation alloc) =>
        alloc.Job is not { } old || SpecChanges.NeedReplacement(old, job, group.Name, run.Inputs.Version);

    /// <summary>Adds a live allocation of an older version.</summary>
    internal void Add(PlacementNode node, Allocation alloc)
    {
        HasOldVersions = true;
        if (!NeedsReplacement(alloc))
        {
            InPlace.Add(alloc);
            changes.Counts.InPlaceUpdate++;
            changes.Counts.Place += job.Type == JobType.Sysbatch ? 0 : 1;
        }
        else if (BeginsWithCanaries)
        {
            _awaitingCanaries.Add((node, alloc));
        }
        else if (deployments.IsHalted)
        {
            changes.Ignore();
        }
        else if ((_rollingLeft ??= RollingLimit()) <= 0 || staggered?.TryReplace() == false)
        {
            // Nomad: allocations that must wait for their turn are counted, too.
            changes.Counts.DestructiveUpdate++;
        }
        else
        {
            _rollingLeft--;
            placements.AddReplacement(node, alloc);
            changes.Counts.DestructiveUpdate++;
        }
    }

    /// <summary>
    /// Nomad: the canaries of a system job replace allocations on a percentage of its nodes. Returns the number of canaries.
    /// </summary>
    internal long PlaceCanaries(long total)
    {
        if (_awaitingCanaries.Count == 0)
        {
            return 0;
        }

        var desired = (total * Math.Min(group.Update!.Canary, 100) + 99) / 100;
        if (run.Inputs.Version.Has(VersionRules.MaxParallelLimitsSystemCanaries))
        {
            // A deployment that began under other rules can need more canaries for its promotion.
            desired = Math.Min(desired, Math.Max(group.Update.MaxParallel, deployments.StateOf(group.Name)?.DesiredCanaries ?? 0));
        }

        // Nomad: the number falls when nodes leave, but does not rise when others join.
        desired = deployments.LimitCanaries(group.Name, desired);
        var placed = Deployed().Count(alloc => alloc.DeploymentStatus is { Canary: true });
        var canaries = deployments.IsHalted ? 0 : (int)Math.Clamp(Math.Min(desired - placed, RollingLimit()), 0, _awaitingCanaries.Count);
        placements.AddCanaries(_awaitingCanaries.Take(canaries));
        changes.Counts.DestructiveUpdate += _awaitingCanaries.Count;
        changes.Counts.Canary += canaries;
        return desired;
    }

    /// <summary>Nomad: allocations of the deployment that are not healthy yet are subtracted from the limit.</summary>
    private long RollingLimit() =>
        HasDeployment ? group.Update!.MaxParallel - Deployed().Count(alloc => alloc.DeploymentStatus?.Healthy is null) : long.MaxValue;

    /// <summary>Gets the live allocations of the deployment, without those that this plan stops, such as on a lost node.</summary>
    private IEnumerable<Allocation> Deployed() => run.Allocs.Where(alloc =>
        alloc.TaskGroup == group.Name && alloc.DeploymentID == deployments.CurrentId && !alloc.IsTerminal && !run.Plan.Ends(alloc.ID));
}
