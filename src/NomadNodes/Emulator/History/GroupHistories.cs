using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The histories of all task groups.</summary>
internal sealed class GroupHistories(NodePeaks drains, NodeTroubles troubles)
{
    // Periodic and dispatched jobs come and go for as long as a server runs.
    private const int MaxRemoved = 10_000;

    private readonly Dictionary<GroupKey, GroupHistory> _groups = [];
    private readonly LinkedList<GroupHistory> _removed = [];
    private readonly HashSet<string> _turnedOff = [];
    private HashSet<GroupHistory> _changed = [];

    public IEnumerable<GroupHistory> All => _groups.Values;

    /// <summary>Gets the groups that have run complete.</summary>
    public IReadOnlyList<GroupKey> Watched =>
        [.. All.Where(group => group is { IsWatched: true, IsInJob: true }).Select(group => group.Key)];

    /// <summary>Gets the IDs of the allocations that Nomad takes for running, although the service has ended their machine.</summary>
    public IReadOnlyList<string> TurnedOff => [.. _turnedOff];

    /// <summary>Gets the number of groups that were forgotten after their job was removed.</summary>
    public long Dropped { get; private set; }

    /// <summary>Gets or sets a callback that receives each group that a write may have changed.</summary>
    public Action<GroupHistory, DateTimeOffset>? Observed { get; set; }

    /// <param name="state">The state before the write.</param>
    /// <param name="hasReported">Returns whether the write is a report from the running machine of a node.</param>
    public void Record(WriteRecord write, Snapshot state, Predicate<string> hasReported)
    {
        foreach (var (before, after, _) in write.Jobs)
        {
            Recount(before, after);
        }

        foreach (var (before, after, _) in write.Allocs)
        {
            var counted = AsCounted(before);
            if (before is not null && _turnedOff.Contains(before.ID) && (!IsRunning(after) || hasReported(before.NodeID)))
            {
                _turnedOff.Remove(before.ID);
            }

            Recount(counted, AsCounted(after));
            if (before is { IsTerminal: false } && after is not null && IsLostWork(after))
            {
                Changing(GroupKey.Of(after)).AwaitReplacement(after);
            }
        }

        // A write can list a replacement before the loss.
        foreach (var (before, after, _) in write.Allocs)
        {
            if (before is null && after is { Job.Type: JobType.Batch })
            {
                Changing(GroupKey.Of(after)).Replace(after);
            }
        }

        Observe(write.Index, write.Time, state);
    }

    /// <summary>Stops counting allocations as running, until their client reports on them after the next start of its machine.</summary>
    /// <param name="end">The end of the machine.</param>
    public void TurnOff(IEnumerable<Allocation> allocs, HistoryChange end, Snapshot state)
    {
        foreach (var alloc in allocs.Where(IsRunning))
        {
            if (_turnedOff.Add(alloc.ID))
            {
                Recount(alloc, AsCounted(alloc), end);
            }
        }

        Observe(end.Index, end.Time, state);
    }

    /// <summary>Counts a whole state in place of the earlier one.</summary>
    /// <param name="previous">The earlier state.</param>
    /// <param name="previousEnd">The time at which it has ended.</param>
    /// <param name="watched">The groups that have run complete before, so that they count even if they are not complete now.</param>
    /// <param name="turnedOff">The <see cref="TurnedOff"/> of this state.</param>
    public void Load(
        Snapshot state,
        Snapshot previous,
        DateTimeOffset previousEnd,
        DateTimeOffset now,
        IEnumerable<GroupKey> watched,
        IEnumerable<string> turnedOff)
    {
        _turnedOff.Clear();
        _turnedOff.UnionWith(turnedOff.Where(id => IsRunning(state.Allocs.Find(UuidKey.Of(id))?.Record)));
        foreach (var group in All)
        {
            group.Forget(previous, previousEnd);
            _changed.Add(group);
        }

        foreach (var (_, job) in state.Jobs.Rows)
        {
            Recount(null, job.Record);
            foreach (var lost in LostWorkOf(job.Record, state))
            {
                Changing(GroupKey.Of(lost)).AwaitReplacement(lost);
            }
        }

        foreach (var (_, alloc) in state.Allocs.Rows)
        {
            Recount(null, AsCounted(alloc.Record));
        }

        foreach (var key in watched)
        {
            if (_groups.GetValueOrDefault(key) is { IsInJob: true } group)
            {
                group.IsWatched = true;
            }
        }

        Observe(state.Index, now, state);
    }

    private static bool IsServing(Allocation? alloc) => alloc is { ClientStatus: AllocClientStatus.Running, IsServerTerminal: false };

    private static bool IsRunning(Allocation? alloc) => alloc?.ClientStatus == AllocClientStatus.Running;

    // A lost allocation becomes complete when its machine starts again. One that a drain has stopped was given up before.
    private static bool IsLostWork(Allocation alloc) =>
        alloc is { Job.Type: JobType.Batch, IsMigrating: false, NextAllocation: "" }
        && (alloc.ClientStatus == AllocClientStatus.Lost || alloc.DesiredDescription == Descriptions.AllocLost);

    /// <summary>Finds the lost work that waits for its replacement. Without an open evaluation, a job waits for none.</summary>
    private static IEnumerable<Allocation> LostWorkOf(Job job, Snapshot state)
    {
        var key = new JobKey(job.Namespace, job.ID);
        return job.Type == JobType.Batch && state.EvalsOfJob(key).Any(eval => !eval.IsTerminal)
            ? state.AllocsOfJob(key).GroupBy(alloc => alloc.Name, (_, named) => named.MaxBy(alloc => alloc.CreateIndex)!).Where(IsLostWork)
            : [];
    }

    private Allocation? AsCounted(Allocation? alloc) =>
        alloc is not null && _turnedOff.Contains(alloc.ID) ? alloc with { ClientStatus = AllocClientStatus.Pending } : alloc;

    private void Recount(Job? before, Job? after)
    {
        foreach (var group in before?.TaskGroups ?? [])
        {
            var history = Changing(new GroupKey(before!.Namespace, before.ID, group.Name));
            (history.IsInJob, history.Desired, history.Limit) = (false, history.Desired is null ? null : 0, 0);
        }

        foreach (var group in after?.TaskGroups ?? [])
        {
            var history = Changing(new GroupKey(after!.Namespace, after.ID, group.Name));
            history.IsInJob = true;
            history.Limit = after.Stop || after.Status == JobStatus.Dead ? 0 : group.Count;
            history.Desired = after.Type != JobType.Service ? null : after.Stop ? 0 : (int)Math.Min(group.Count, int.MaxValue);
        }
    }

    /// <param name="end">The end of the machine, if that has caused the change.</param>
    private void Recount(Allocation? before, Allocation? after, HistoryChange? end = null)
    {
        // The garbage collection of an allocation must not bring back a group that was dropped.
        if (before is { IsClientTerminal: false })
        {
            var history = Changing(GroupKey.Of(before));
            history.Add(before, -1);
            if (IsServing(before) && !IsServing(after))
            {
                history.LastNode = before.NodeName;
                history.Shortages.Lose(before, end is null ? troubles.CausesOf(before) : troubles.CausesOf(end));
            }
        }

        if (after is { IsClientTerminal: false })
        {
            var history = Changing(GroupKey.Of(after));
            history.Add(after, 1);
            if (IsServing(after) && !IsServing(before))
            {
                history.Shortages.Gain(after);
            }

            if (before is null)
            {
                history.Shortages.PlacedOn = after.NodeID;
            }
        }
    }

    private GroupHistory Changing(GroupKey key)
    {
        if (!_groups.TryGetValue(key, out var group))
        {
            _groups[key] = group = new GroupHistory(key);
        }

        _changed.Add(group);
        return group;
    }

    private void Observe(ulong index, DateTimeOffset time, Snapshot state)
    {
        foreach (var group in _changed)
        {
            group.Observe(index, time, drains, state);
            Observed?.Invoke(group, time);
            if (group.IsUnused && group.Removal is null)
            {
                group.Removal = _removed.AddLast(group);
            }
            else if (!group.IsUnused && group.Removal is { } removal)
            {
                _removed.Remove(removal);
                group.Removal = null;
            }
        }

        // Clearing a set takes time for the most elements that it ever had.
        _changed = [];
        while (_removed.Count > MaxRemoved)
        {
            _groups.Remove(_removed.First!.Value.Key);
            _removed.RemoveFirst();
            Dropped++;
        }
    }
}
