using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Moves allocations from draining nodes and completes the drains. After a commit, it checks only changed draining nodes, the allocations
/// on them, and their jobs.
/// </summary>
/// <param name="settings">Has the minimum duration of a drain without allocations to move. Nomad needs milliseconds.</param>
internal sealed class Drainer(DrainWriteService writes, SimulationSettings settings) : ISimulationComponent
{
    private readonly HashSet<UuidKey> _changedNodes = [];
    private readonly HashSet<UuidKey> _changedAllocs = [];
    private readonly Dictionary<UuidKey, DrainStrategy> _draining = [];
    private readonly KeyedPriorityQueue<UuidKey, DateTimeOffset> _deadlines = new();
    private readonly KeyedPriorityQueue<UuidKey, DateTimeOffset> _ends = new();
    private readonly MoveBatch _moves = new();

    // Nomad: the drainer watches the jobs that had live allocations on a node when its drain began. If the last allocation on the node
    // belongs to another job, or is removed because its job is purged, the drain stays open until its deadline.
    private readonly HashSet<JobKey> _watched = [];

    // Nomad: the drainer misses the end of an allocation while a move of its job is being collected. Here, that applies only to stopped
    // jobs. These allocations have ended in this way, and the move will change them once more.
    private readonly HashSet<UuidKey> _missedEnds = [];

    public string Name => "drainer";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        _changedNodes.UnionWith(changes.IdsIn(StateTable.Nodes));
        if (_draining.Count > 0 || _changedNodes.Count > 0)
        {
            _changedAllocs.UnionWith(changes.IdsIn(StateTable.Allocs));
        }
    }

    public void OnReplaced(Snapshot snapshot)
    {
        _changedNodes.ClearAndShrink();
        _changedAllocs.ClearAndShrink();
        _draining.Clear();
        _deadlines.Clear();
        _ends.Clear();
        _moves.Clear();
        _watched.Clear();
        _missedEnds.Clear();
        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            if (row.Record.DrainStrategy is not null)
            {
                _changedNodes.Add(key);
                // The allocations that are stopping may have been live when the drain began.
                _watched.UnionWith(snapshot.AllocsOnNode(key).Where(alloc => !alloc.IsClientTerminal).Select(JobOf));
            }
        }
    }

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        CheckChanges(context);
        CheckDeadlines(context);
        if (_moves.IsDue(context.Now))
        {
            return await MoveAsync();
        }

        return _ends.TryPeek(context.Now, out var id)
            ? await EndAsync(context, id)
            : StepResult.Until(Earliest(_moves.Due, Earliest(_ends.Next, _deadlines.Next)));
    }

    private void CheckChanges(SimulationContext context)
    {
        foreach (var id in _changedNodes)
        {
            CheckNode(context, id);
        }

        _changedNodes.ClearAndShrink();
        if (_draining.Count > 0)
        {
            CheckAllocs(context);
        }
        else
        {
            _watched.Clear();
            _missedEnds.Clear();
        }

        _changedAllocs.ClearAndShrink();
    }

    private void CheckNode(SimulationContext context, UuidKey id)
    {
        if (context.Snapshot.Nodes.Find(id)?.Record is not { DrainStrategy: { } strategy })
        {
            Forget(id);
            return;
        }

        if (_draining.GetValueOrDefault(id) == strategy)
        {
            return;
        }

        Forget(id);
        _draining[id] = strategy;
        if (strategy.Deadline < 0)
        {
            _deadlines.Set(id, context.Now);
        }
        else if (strategy.Deadline > 0)
        {
            _deadlines.Set(id, strategy.ForceDeadline.ToDateTimeOffset());
        }

        Begin(context, id);
    }

    private void Begin(SimulationContext context, UuidKey id)
    {
        var allocs = context.Snapshot.AllocsOnNode(id);
        if (DrainPlanner.IsDone(allocs))
        {
            _ends.Set(id, DueTime.After(context.Now, settings.DrainDelay));
        }

        foreach (var job in allocs.Where(alloc => !alloc.IsTerminal).Select(JobOf).Distinct())
        {
            _watched.Add(job);
            CheckJob(context, job);
        }
    }

    // Each node and job is checked once, even if many of its allocations have changed. Nomad: changes of system and sysbatch allocations
    // and of CSI plugins are ignored.
    private void CheckAllocs(SimulationContext context)
    {
        HashSet<UuidKey> nodes = [];
        HashSet<JobKey> jobs = [];
        foreach (var id in _changedAllocs)
        {
            if (context.Snapshot.Allocs.Find(id)?.Record is not { Job.Type: JobType.Service or JobType.Batch } alloc
                || DrainPlanner.StopsLast(alloc.Job))
            {
                continue;
            }

            var (job, node) = (JobOf(alloc), UuidKey.Of(alloc.NodeID));
            var isOnDrainingNode = _draining.ContainsKey(node);
            if (isOnDrainingNode && !alloc.IsTerminal)
            {
                // An allocation can arrive after the drain began: from a test, or between a cancellation and the next drain.
                _watched.Add(job);
            }

            if (_watched.Contains(job))
            {
                jobs.Add(job);
                if (isOnDrainingNode && alloc.IsClientTerminal && NoticeEnd(context, id, job))
                {
                    nodes.Add(node);
                }
            }
        }

        foreach (var node in nodes)
        {
            if (DrainPlanner.IsDone(context.Snapshot.AllocsOnNode(node)))
            {
                _ends.Set(node, context.Now);
            }
        }

        foreach (var job in jobs)
        {
            CheckJob(context, job);
        }
    }

    /// <summary>Returns whether the change of an allocation that has ended makes the drainer check its node.</summary>
    private bool NoticeEnd(SimulationContext context, UuidKey alloc, JobKey job)
    {
        if (!_moves.Contains(job) || context.Snapshot.Jobs.Find(job)?.Record is not { Stop: true })
        {
            return !_missedEnds.Remove(alloc);
        }

        if (_moves.Contains(alloc))
        {
            _missedEnds.Add(alloc);
        }

        return false;
    }

    private void CheckJob(SimulationContext context, JobKey key)
    {
        if (context.Snapshot.Jobs.Find(key)?.Record is { Type: JobType.Service, Stop: false } job && !DrainPlanner.StopsLast(job))
        {
            var mayBeMoving = _moves.MayConcern(key);
            var marks = DrainPlanner.Movable(
                job,
                [.. context.Snapshot.AllocsOfJob(key)],
                isDraining: node => _draining.ContainsKey(UuidKey.Of(node)),
                isMoving: alloc => mayBeMoving && _moves.Contains(UuidKey.Of(alloc)));
            _moves.Add(key, marks, context.Now);
        }
    }

    private void CheckDeadlines(SimulationContext context)
    {
        while (_deadlines.TryPeek(context.Now, out var id))
        {
            _deadlines.Remove(id);
            if (_ends.Find(id) is { } end && end > context.Now + MoveBatch.Window)
            {
                // The minimum duration of the drain is longer than its deadline.
                _deadlines.Set(id, end);
            }
            else if (context.Snapshot.Nodes.Find(id)?.Record is { } node)
            {
                _moves.Force(id, DrainPlanner.Forced(node, context.Snapshot.AllocsOnNode(id), context.Version), context.Now);
            }
        }
    }

    private async ValueTask<StepResult> MoveAsync()
    {
        await writes.WriteAsync([.. _moves.Marks], [.. _moves.Nodes.Select(DrainEnd.AtDeadline)]);
        var result = _moves.Nodes.Count > 0 ? StepResult.ActedOn("node", _moves.Nodes.First()) : StepResult.Acted;
        _moves.Clear();
        return result;
    }

    private async ValueTask<StepResult> EndAsync(SimulationContext context, UuidKey id)
    {
        var allocs = context.Snapshot.AllocsOnNode(id);
        if (context.Snapshot.Nodes.Find(id)?.Record is { } node && DrainPlanner.IsDone(allocs))
        {
            await writes.WriteAsync(DrainPlanner.Last(node, allocs, context.Version), [DrainEnd.WhenDone(id, _draining[id])]);

            // The write has no effect if the drain was cancelled in the meantime. An equal drain may have begun since.
            Forget(id);
            _changedNodes.Add(id);
        }

        _ends.Remove(id);
        return StepResult.ActedOn("node", id);
    }

    private void Forget(UuidKey id)
    {
        _draining.Remove(id);
        _deadlines.Remove(id);
        _ends.Remove(id);
    }

    private static JobKey JobOf(Allocation alloc) => new(alloc.Namespace, alloc.JobID);

    private static DateTimeOffset? Earliest(DateTimeOffset? one, DateTimeOffset? other) => one is null || other < one ? other ?? one : one;
}
