using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Collects the changes of an evaluation. Each allocation occurs only once.</summary>
internal sealed class PlanBuilder
{
    private readonly Dictionary<string, PlannedUpdate> _updates = [];
    private readonly List<Allocation> _placed = [];
    private readonly HashSet<string> _evicted = [];

    internal IReadOnlyList<Allocation> Placed => _placed;

    internal List<Deployment> UpdatedDeployments { get; } = [];

    internal Deployment? CreatedDeployment { get; set; }

    /// <summary>Gets whether the plan ends the allocation, so that its resources are free for other allocations of the plan.</summary>
    internal bool Ends(string allocId) =>
        _updates.GetValueOrDefault(allocId)?.Reason is UpdateReason.Stop or UpdateReason.Migrate or UpdateReason.Lost
        || _evicted.Contains(allocId);

    internal void Stop(Allocation alloc, string description, UpdateReason reason = UpdateReason.Stop) => Update(
        alloc with
        {
            DesiredStatus = AllocDesiredStatus.Stop,
            DesiredDescription = description,
            ClientStatus = reason == UpdateReason.Lost ? AllocClientStatus.Lost : alloc.ClientStatus,
        },
        reason);

    /// <summary>Nomad: an allocation that should stop anyway gives up its resources, but does not change.</summary>
    internal void Evict(Allocation alloc, string byAllocId)
    {
        _evicted.Add(alloc.ID);
        if (alloc.IsServerTerminal)
        {
            return;
        }

        Update(
            alloc with
            {
                DesiredStatus = AllocDesiredStatus.Evict,
                DesiredDescription = Descriptions.AllocPreempted(byAllocId),
                PreemptedByAllocation = byAllocId,
            },
            UpdateReason.Evicted);
    }

    internal void Update(Allocation alloc, UpdateReason reason) => _updates[alloc.ID] = new PlannedUpdate(alloc, reason);

    internal void Undo(Allocation alloc) => _updates.Remove(alloc.ID);

    internal void Place(Allocation alloc, Allocation? previous)
    {
        _placed.Add(alloc);
        if (previous is null)
        {
            return;
        }

        var (before, reason) = _updates.TryGetValue(previous.ID, out var known)
            ? (known.Allocation, known.Reason)
            : (previous, UpdateReason.Linked);
        Update(before with { NextAllocation = alloc.ID }, reason);
    }

    /// <summary>
    /// Removes the changes that the servers would reject, and returns whether there were any. Nomad: an allocation that has ended and waits
    /// for its replacement counts as a new one on its node, which must therefore be eligible.
    /// </summary>
    internal bool RemoveRejected(Func<string, Node?> findNode)
    {
        List<string> refused =
        [
            .. from update in _updates.Values
               where update.Reason is UpdateReason.FollowUp or UpdateReason.Unplaced && update.Allocation.IsClientTerminal
               where findNode(update.Allocation.NodeID) is not { } node || !CandidateNodes.IsUsable(node)
               select update.Allocation.ID,
        ];
        refused.ForEach(id => _updates.Remove(id));
        return refused.Count > 0;
    }

    /// <summary>Returns null if nothing changes.</summary>
    internal Plan? Build(string evalId)
    {
        var plan = new Plan
        {
            EvalID = evalId,
            Placed = _placed,
            Updated = [.. _updates.Values],
            CreatedDeployment = CreatedDeployment,
            UpdatedDeployments = UpdatedDeployments,
        };
        return plan.IsEmpty ? null : plan;
    }
}
