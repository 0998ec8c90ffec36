using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Decides which allocations a group of a system or sysbatch job keeps, stops, updates and needs.</summary>
/// <remarks><paramref name="staggered"/>: paces the update of all groups, or is null if a deployment does that.</remarks>
internal sealed class SystemGroup(
    EvaluationRun run, Job job, TaskGroup group, GroupPlacer placer, DeploymentPlan deployments, StaggeredUpdate? staggered)
{
    private readonly int _slots = SystemSlots.CountOf(job, group);
    private readonly List<Allocation> _inPlace = [];
    private readonly SystemPlacements _placements = new(run, job, group, placer, deployments);
    private readonly List<(PlacementNode Node, Allocation Previous)> _awaitingCanaries = [];
    private long? _rollingLeft;
    private ulong? _waitingSince;
    private int _ended;
    private int _disconnected;

    /// <summary>Counts are reported only for groups with changes.</summary>
    private ChangeCounts Changes => field ??= run.ChangesOf(group.Name);

    internal string Name => group.Name;

    /// <summary>Gets the number of allocations that the group should have: its count on each matching node.</summary>
    private long Total { get; set; }

    /// <summary>Gets whether the group does not change, except for allocations that leave their node.</summary>
    internal bool IsSettled => _inPlace.Count == 0 && _placements.ChangesNothing && _awaitingCanaries.Count == 0;

    internal bool IsPlacing => _placements.HasRequests;

    private bool IsSysbatch => job.Type == JobType.Sysbatch;

    private bool HasDeployment => staggered is null && DeploymentPlan.HasRollingUpdate(job, group);

    internal void Reconcile()
    {
        var byPosition = new List<Allocation>?[run.Context.Count];
        List<Allocation> onOtherNodes = [];
        List<Allocation> surplus = [];
        foreach (var alloc in run.Allocs.Where(alloc => alloc.TaskGroup == group.Name))
        {
            if (SystemSlots.Of(alloc) >= _slots)
            {
                surplus.Add(alloc);
            }
            else if (run.Context.Candidate(alloc.NodeID) is { } node)
            {
                (byPosition[node.Position] ??= new(capacity: 1)).Add(alloc);
            }
            else
            {
                onOtherNodes.Add(alloc);
            }
        }

        JobStop.Stop(run, surplus);
        if (_slots == 0)
        {
            return;
        }

        foreach (var onNode in onOtherNodes.GroupBy(alloc => alloc.NodeID))
        {
            CheckOtherNode(onNode, run.FindNode(onNode.Key));
        }

        foreach (var node in run.Context.Nodes)
        {
            run.Inputs.Cancellation.ThrowIfCancellationRequested();
            CheckNode(node, byPosition[node.Position] ?? []);
        }

        var desiredCanaries = PlaceCanaries();
        if (HasDeployment && (IsRolledOut() || IsNowhere()))
        {
            deployments.AddGroup(group, Total, desiredCanaries);
        }
    }

    internal void Apply()
    {
        foreach (var alloc in _inPlace)
        {
            InPlaceUpdate.Apply(run, alloc, deployments);
        }

        _placements.Place();
        // Nomad: this is reported only if no node matches. There is then no blocked evaluation.
        if (Total == 0)
        {
            _placements.ReportFilteredNodes();
        }
    }

    /// <summary>
    /// Counts the nodes that have the group after the plan. Nomad: a node that is ineligible or no longer matches counts while it keeps its
    /// allocation. A node without room does not count, and neither does one in the evaluation that finds it disconnected.
    /// </summary>
    internal long CountNodes()
    {
        var staying = run.Allocs.Count(alloc => alloc.TaskGroup == group.Name && !alloc.IsTerminal && !run.Plan.Ends(alloc.ID));
        return staying - _disconnected + _placements.Placed + _ended;
    }

    /// <summary>Nomad: a job without any candidate has no deployment until its first node joins.</summary>
    private bool IsNowhere() =>
        run.Context.Count > 0 && Total == 0 && !run.Allocs.Any(alloc => alloc.TaskGroup == group.Name && !alloc.IsTerminal);

    /// <summary>
    /// Nomad: the canaries of a system job replace allocations on a percentage of its nodes. Returns the number of canaries.
    /// </summary>
    private long PlaceCanaries()
    {
        if (_awaitingCanaries.Count == 0)
        {
            return 0;
        }

        var desired = (Total * Math.Min(group.Update!.Canary, 100) + 99) / 100;
        if (run.Inputs.Version.Has(VersionRules.MaxParallelLimitsSystemCanaries))
        {
            // A deployment that began under other rules can need more canaries for its promotion.
            desired = Math.Min(desired, Math.Max(group.Update.MaxParallel, deployments.StateOf(group.Name)?.DesiredCanaries ?? 0));
        }

        var placed = run.Allocs.Count(alloc =>
            alloc.TaskGroup == group.Name
            && !alloc.IsTerminal
            && alloc.DeploymentStatus is { Canary: true }
            && alloc.DeploymentID == deployments.CurrentId);
        var canaries = deployments.IsHalted ? 0 : (int)Math.Clamp(Math.Min(desired - placed, RollingLimit()), 0, _awaitingCanaries.Count);
        _placements.AddCanaries(_awaitingCanaries.Take(canaries));
        Changes.DestructiveUpdate += _awaitingCanaries.Count;
        Changes.Canary += canaries;
        return desired;
    }

    private bool IsRolledOut() =>
        _inPlace.Count > 0 || _placements.HasReplacements
        || (IsPlacing && !run.Allocs.Any(alloc => alloc.TaskGroup == group.Name && AllocClassifier.IsCurrent(alloc, job)));

    /// <summary>
    /// Handles the allocations on a node that is not a candidate. They stay, unless they should stop or the job no longer includes the
    /// node.
    /// </summary>
    private void CheckOtherNode(IEnumerable<Allocation> allocs, Node? node)
    {
        foreach (var alloc in allocs)
        {
            if (alloc.IsClientTerminal || alloc.StaysUnknown)
            {
                continue;
            }

            if (AllocClassifier.IsGone(node))
            {
                CheckUnavailableNode(alloc, node);
            }
            else if (alloc.IsServerTerminal)
            {
                continue;
            }
            else if (node.Status == NodeStatus.Disconnected && !alloc.IsMigrating)
            {
                Disconnect(alloc);
            }
            else if (alloc.ClientStatus == AllocClientStatus.Unknown && alloc.IsUnknownForTooLong(group, run.Now))
            {
                run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
            }
            else if (alloc.IsMigrating)
            {
                Migrate(alloc);
            }
            else if (!job.Reaches(node) || !AllocClassifier.IsCurrent(alloc, job))
            {
                // Nomad: an allocation of an older version must stop if the new version cannot run on the node.
                Stop(alloc);
            }
            else
            {
                Ignore();
            }
        }
    }

    /// <summary>
    /// Nomad: an allocation of a system job counts as placed as long as it exists. An allocation of a sysbatch job counts only when it is
    /// new.
    /// </summary>
    private void Ignore()
    {
        Changes.Ignore++;
        Changes.Place += IsSysbatch ? 0 : 1;
    }

    private void CheckUnavailableNode(Allocation alloc, Node? node)
    {
        var stillMayReturn = node is not null
            && !group.ReplacesDisconnected
            && alloc.ClientStatus == AllocClientStatus.Unknown
            && !alloc.IsUnknownForTooLong(group, run.Now);
        if (!stillMayReturn)
        {
            run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
        }
    }

    private void Disconnect(Allocation alloc)
    {
        if (alloc.ClientStatus == AllocClientStatus.Unknown && (group.LostAfter == 0 || !alloc.IsUnknownForTooLong(group, run.Now)))
        {
            Changes.Ignore++;
            return;
        }

        // Nomad: an allocation that has not started waits for its node.
        if (alloc.ClientStatus == AllocClientStatus.Pending)
        {
            Ignore();
            return;
        }

        if (alloc.ClientStatus != AllocClientStatus.Running)
        {
            run.Stop(alloc, Descriptions.AllocLost, UpdateReason.Lost);
            return;
        }

        // Nomad: the allocation becomes unknown even without a disconnect block. There is then no follow-up evaluation.
        var followUp = "";
        if (group.LostAfter > 0)
        {
            var due = run.Now.AddNanoseconds(group.LostAfter);
            followUp =
                run.FollowUps!.Add(EvalTrigger.MaxDisconnectTimeout, Descriptions.EvalDisconnectTimeout, [(alloc.ID, due)])[alloc.ID];
        }

        run.Plan.Update(Disconnections.Unknown(run, alloc, followUp), UpdateReason.Unknown);
        Changes.Disconnect++;
        _disconnected++;
    }

    private void Migrate(Allocation alloc)
    {
        run.Stop(alloc, Descriptions.AllocNodeTainted, UpdateReason.Migrate);
        Changes.Migrate++;
    }

    private void Stop(Allocation alloc)
    {
        run.Stop(alloc, Descriptions.AllocNotNeeded);
        Changes.Stop++;
    }

    private void CheckNode(PlacementNode node, List<Allocation> allocs)
    {
        // Nearly every node of a system job takes this path, in each evaluation.
        if (_slots == 1 && allocs.Count > 0)
        {
            CheckSlot(node, allocs);
            return;
        }

        var next = 0;
        foreach (var slot in allocs.GroupBy(SystemSlots.Of).OrderBy(slot => slot.Key))
        {
            RequestPlacement(new SlotRequest(node, next, Count: slot.Key - next));
            CheckSlot(node, [.. slot]);
            next = slot.Key + 1;
        }

        RequestPlacement(new SlotRequest(node, next, Count: _slots - next));
    }

    private void CheckSlot(PlacementNode node, List<Allocation> allocs)
    {
        Allocation? live = null;
        var hasMigrated = false;
        foreach (var alloc in allocs)
        {
            if (alloc.IsTerminal)
            {
                continue;
            }

            if (alloc.IsMigrating)
            {
                Migrate(alloc);
                hasMigrated = true;
            }
            else
            {
                live ??= alloc;
            }
        }

        if (live is not null)
        {
            Keep(node, live);
            return;
        }

        // Nomad: the evaluation that stops an allocation does not replace it. The next one does. A drain that is cancelled
        // marks its allocations after the evaluation of the cancellation, so no next one would follow.
        if (hasMigrated && (IsSysbatch || run.Eval.TriggeredBy != EvalTrigger.NodeDrain))
        {
            return;
        }

        var last = allocs.MaxBy(alloc => alloc.CreateIndex)!;
        if (!IsDone(last))
        {
            RequestPlacement(SlotRequest.After(last, node, replaces: false));
        }
        else if (AllocClassifier.IsCurrent(last, job))
        {
            Ignore();
            _ended++;
        }
        else if (NeedsReplacement(last))
        {
            Changes.DestructiveUpdate++;
            RequestPlacement(SlotRequest.After(last, node, replaces: true));
        }
        else
        {
            // Nomad: the allocation keeps its version, so each evaluation counts this update again.
            Changes.InPlaceUpdate++;
        }
    }

    private void RequestPlacement(SlotRequest request)
    {
        if (request.Count > 0 && _placements.TryAdd(request))
        {
            Total += request.Count;
        }
    }

    private bool IsDone(Allocation last)
    {
        // Nomad: a sysbatch job has run on a node however its allocation has ended, and even if that has an earlier version.
        if (IsSysbatch)
        {
            return last.Job?.CreateIndex == job.CreateIndex;
        }

        if (last is not { IsOverForClient: true, IsServerTerminal: false } || !AllocClassifier.IsCurrent(last, job))
        {
            return false;
        }

        // The end of an allocation can cause these evaluations. If they replaced it, a crashing task would repeat without an end.
        return run.Eval.TriggeredBy switch
        {
            EvalTrigger.DeploymentWatcher => !deployments.HasFailed,
            EvalTrigger.QueuedAllocs => last.ModifyIndex > (_waitingSince ??= FindWaitingSince()),
            _ => false,
        };
    }

    /// <summary>Gets the index of the evaluation whose work the blocked ones continue.</summary>
    private ulong FindWaitingSince() => run.State.EvalsOfJob(job.Namespace, job.ID)
        .Where(eval => eval.TriggeredBy is not (EvalTrigger.QueuedAllocs or EvalTrigger.DeploymentWatcher))
        .Select(eval => eval.ModifyIndex)
        .DefaultIfEmpty()
        .Max();

    private bool NeedsReplacement(Allocation alloc) =>
        alloc.Job is not { } old || SpecChanges.NeedReplacement(old, job, group.Name, run.Inputs.Version);

    private void Keep(PlacementNode node, Allocation alloc)
    {
        var isFeasible = placer.IsFeasible(node.Node);
        // Nomad: an allocation stays on a node that has stopped meeting the constraints, until the job is updated.
        if (AllocClassifier.IsCurrent(alloc, job))
        {
            Total += isFeasible ? 1 : 0;
            Ignore();
        }
        else if (isFeasible && placer.IsDistinctOn(node.Node))
        {
            Total++;
            UpdateOrReplace(node, alloc);
        }
        else
        {
            // Each stop lowers the counts of the distinct rules, so only the surplus stops.
            Stop(alloc);
        }
    }

    private void UpdateOrReplace(PlacementNode node, Allocation alloc)
    {
        if (!NeedsReplacement(alloc))
        {
            _inPlace.Add(alloc);
            Changes.InPlaceUpdate++;
            Changes.Place += IsSysbatch ? 0 : 1;
        }
        else if (HasDeployment && group.Update!.Canary > 0 && deployments.StateOf(group.Name) is not { Promoted: true })
        {
            _awaitingCanaries.Add((node, alloc));
        }
        else if (deployments.IsHalted)
        {
            Ignore();
        }
        else if ((_rollingLeft ??= RollingLimit()) <= 0 || staggered?.TryReplace() == false)
        {
            // Nomad: allocations that must wait for their turn are counted, too.
            Changes.DestructiveUpdate++;
        }
        else
        {
            _rollingLeft--;
            _placements.AddReplacement(node, alloc);
            Changes.DestructiveUpdate++;
        }
    }

    /// <summary>Nomad: allocations of the deployment that are not healthy yet are subtracted from the limit.</summary>
    private long RollingLimit() => HasDeployment
        ? group.Update!.MaxParallel
            - run.Allocs.Count(alloc =>
                alloc.TaskGroup == group.Name
                && !alloc.IsTerminal
                && alloc.DeploymentID == deployments.CurrentId
                && alloc.DeploymentStatus?.Healthy is null)
        : long.MaxValue;
}
