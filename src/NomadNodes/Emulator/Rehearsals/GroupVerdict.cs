using NomadNodes.Allocations;
using NomadNodes.Emulator.History;
using NomadNodes.Evaluations;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Decides what a task group has lost in a rehearsal, and why. The command and the dashboard only show the result.</summary>
internal sealed class GroupVerdict
{
    private readonly DisplacedWork _work;
    private readonly Snapshot _end;
    private readonly JobKey _job;
    private readonly string _group;
    private readonly List<Allocation> _allocs;
    private readonly List<Allocation> _displaced;
    private readonly AllocMetric? _failure;

    /// <param name="end">The state at the end of the rehearsal, from which no garbage was collected.</param>
    /// <param name="key">One of the groups of <paramref name="work"/>.</param>
    public GroupVerdict(DisplacedWork work, Snapshot end, GroupKey key)
    {
        (_work, _end, _job, _group) = (work, end, new JobKey(key.Namespace, key.JobID), key.TaskGroup);
        _allocs = AllocsIn(end);
        _displaced = _allocs.FindAll(work.Contains);
        _failure = LastFailure();
    }

    private Job? Job => _end.Jobs.Find(_job)?.Record;

    /// <param name="row">The counts of the group.</param>
    /// <param name="mostServing">The most allocations that ran at one time, without those that were stopping.</param>
    public RehearsalJob AddTo(RehearsalJob row, int mostServing)
    {
        if (Job is not { Stop: false } job || job.FindGroup(_group) is not { } group)
        {
            return row with { Reason = "the job is stopped, or lacks this group" };
        }

        var key = new GroupKey(_job.Namespace, _job.ID, _group);
        var needsNode = _displaced.Exists(MustMove) || _work.Reschedules.Contains(key);
        if (needsNode && _work.UnmodelledVolumesOf(key) is { Count: > 0 } volumes)
        {
            return LeaveUnjudged(row, volumes);
        }

        var judged = job.Type == JobType.Service ? JudgeService(row, group, mostServing) : JudgeEachAllocation(row);
        var unplaced = _work.Reschedules.CountWithoutPlace(_end, key);
        return unplaced > judged.Lost
            ? judged with { Lost = unplaced, Reason = $"{unplaced} lost: failed work cannot be rescheduled; {WhyNotReplaced()}" }
            : judged;
    }

    /// <summary>Whether the copy has found a node says nothing about the original. An eviction is a loss in both.</summary>
    private RehearsalJob LeaveUnjudged(RehearsalJob row, IReadOnlyList<string> volumes)
    {
        var reason = $"not judged: the copy cannot model {string.Join(" and ", volumes)}";
        var evicted = _displaced.FindAll(DisplacedWork.IsEvicted);
        if (evicted.Count == 0)
        {
            return row with { Judged = false, Reason = reason };
        }

        var withLoss = WithLoss(row, evicted.Count, evicted, needsPlace: false);
        return withLoss with { Judged = false, Reason = $"{withLoss.Reason}; the rest is {reason}" };
    }

    /// <summary>The allocations of a service are interchangeable, so their number decides.</summary>
    private RehearsalJob JudgeService(RehearsalJob row, TaskGroup group, int mostServing)
    {
        var missing = MissingInstances(group, mostServing);
        var lost = Math.Max(missing, _displaced.Count(DisplacedWork.IsEvicted));
        if (lost > 0)
        {
            return WithLoss(row, lost, _displaced, needsPlace: missing > 0);
        }

        if (row.After >= row.Before || row.Before <= group.Count)
        {
            return row;
        }

        var reason = $"more allocations ran than the count of {group.Count}";
        var surplus = AllocsIn(_work.Start).Count(alloc => !alloc.IsTerminal && IsInstance(alloc)) - row.After;
        // A copy has no deployments. Its surplus can be canaries, beside which the original needs room for all old allocations.
        return surplus > 0 && _displaced.Exists(_work.IsOnSelectedNode) && _work.Start.DeploymentsOfJob(_job).IsEmpty
            ? row with { Lost = surplus, Reason = $"{surplus} lost: {reason}. Finish a rollout before the export" }
            : row with { Reason = reason };
    }

    private RehearsalJob JudgeEachAllocation(RehearsalJob row)
    {
        var bySlot = _allocs.ToLookup(SlotOf);
        bool NeedsPlace(Allocation alloc) => !IsEndedByDrain(alloc) && !bySlot[SlotOf(alloc)].Any(other => Replaces(other, alloc));

        var interrupted = _displaced.FindAll(IsInterrupted);
        var ended = interrupted.FindAll(alloc => IsEndedByDrain(alloc) || DisplacedWork.IsEvicted(alloc) || NeedsPlace(alloc));
        var lost = ended.FindAll(Counts);
        if (lost.Count > 0)
        {
            return WithLoss(row, lost.Count, lost, lost.Exists(NeedsPlace)) with { IsStoppedSystemJob = lost.TrueForAll(CouldBeIgnored) };
        }

        var remark = ended.Count > 0 ? $"an earlier drain stops {ended.Count}"
            : interrupted.Count > 0 ? $"{interrupted.Count} would be killed, and start again"
            : row.After < row.Before ? "the work ends by itself"
            : row.Reason;
        return row with { Reason = remark };
    }

    private List<Allocation> AllocsIn(Snapshot state) => [.. state.AllocsOfJob(_job).Where(alloc => alloc.TaskGroup == _group)];

    // A job whose deployment has failed, or waits for a promotion, keeps no blocked evaluation.
    private AllocMetric? LastFailure() =>
        JobWaits.FailureOf(_end, _job, _group)
        ?? _end.EvalsOfJob(_job)
            .Where(eval => eval.ModifyIndex > _work.Start.Index)
            .OrderByDescending(eval => eval.ModifyIndex)
            .Select(eval => eval.FailedTGAllocs?.GetValueOrDefault(_group))
            .FirstOrDefault(failure => failure is not null)
        ?? JobWaits.FailureOf(_work.Start, _job, _group);

    /// <summary>An earlier drain stops its system jobs and batch work anyway, so only its work without a place counts.</summary>
    private bool Counts(Allocation alloc) =>
        _work.IsOnSelectedNode(alloc) || DisplacedWork.IsEvicted(alloc) || (_failure is not null && !IsEndedByDrain(alloc));

    private int MissingInstances(TaskGroup group, int mostServing)
    {
        if (!_displaced.Exists(Counts))
        {
            return 0;
        }

        var atStart = AllocsIn(_work.Start).Where(IsInstance).ToDictionary(alloc => alloc.ID, alloc => alloc.ClientStatus);
        var kept = _allocs.Count(alloc =>
            !alloc.IsTerminal
            && !IsLeftBehind(alloc)
            && (alloc.ClientStatus == AllocClientStatus.Running || alloc.ClientStatus == atStart.GetValueOrDefault(alloc.ID)));
        var expected = (int)Math.Min(Math.Max(atStart.Count, mostServing), group.Count);
        // Allocations above the count can stop as a surplus. If the scheduler has looked for a node, they were canaries instead.
        return (_failure is null ? expected : Math.Max(expected, atStart.Count)) - kept;
    }

    private bool IsInstance(Allocation alloc) =>
        DisplacedWork.IsOpen(alloc)
        && alloc.NextAllocation.Length == 0
        && (alloc.ClientStatus != AllocClientStatus.Unknown || _work.IsOnSelectedNode(alloc));

    /// <summary>A drain ends at its deadline even if nothing has moved, and the operator then turns the machine off.</summary>
    private bool IsLeftBehind(Allocation alloc) => alloc is { IsTerminal: false, IsMigrating: true } && _work.IsOnSelectedNode(alloc);

    // A task that fails by itself loses something to the drain only if its next attempt has no place.
    private bool IsInterrupted(Allocation alloc) => alloc.ClientStatus == AllocClientStatus.Failed && !IsToldToLeave(alloc)
        ? _failure is not null
        : (alloc.IsServerTerminal && !HasFinishedItsWork(alloc)) || IsLeftBehind(alloc);

    // Batch work that should stop can still complete during its shutdown_delay.
    private static bool HasFinishedItsWork(Allocation alloc) =>
        alloc is { ClientStatus: AllocClientStatus.Complete, Job.Type: JobType.Batch or JobType.Sysbatch, Group.Tasks: { } tasks }
        && tasks.All(task => task.IsSidecar || alloc.TaskStates?.GetValueOrDefault(task.Name)?.HasExitedByItself == true);

    /// <summary>Gets whether a drain has asked for a replacement that the allocation did not have at the start.</summary>
    private bool MustMove(Allocation alloc) =>
        IsInterrupted(alloc)
        && !IsEndedByDrain(alloc)
        && !DisplacedWork.IsEvicted(alloc)
        && string.IsNullOrEmpty(AtStart(alloc)?.NextAllocation);

    /// <summary>Gets whether an allocation has stopped only because a selected drain did not ignore system jobs.</summary>
    private bool CouldBeIgnored(Allocation alloc) =>
        Job?.Type == JobType.System && _work.IsOnSelectedNode(alloc) && alloc.IsMigrating && AtStart(alloc)?.IsMigrating != true;

    private Allocation? AtStart(Allocation alloc) => _work.Start.Allocs.Find(UuidKey.Of(alloc.ID))?.Record;

    private static bool IsToldToLeave(Allocation alloc) => alloc.IsMigrating || DisplacedWork.IsEvicted(alloc);

    /// <summary>Gets whether a drain has stopped an allocation without asking for a replacement.</summary>
    private bool IsEndedByDrain(Allocation alloc) =>
        alloc.DesiredTransition.MigrateDisablePlacement == true || (IsOnEveryNode && !DisplacedWork.IsEvicted(alloc));

    private bool IsOnEveryNode => JobType.RunsOnEveryNode(Job?.Type);

    // A replacement that had to wait for room has the name of its predecessor, but no link to it.
    private (string Name, string Node) SlotOf(Allocation alloc) => (alloc.Name, IsOnEveryNode ? alloc.NodeID : "");

    private static bool Replaces(Allocation other, Allocation alloc) =>
        other.CreateIndex > alloc.CreateIndex && other.ClientStatus is not (AllocClientStatus.Pending or AllocClientStatus.Lost);

    private RehearsalJob WithLoss(RehearsalJob row, int count, List<Allocation> allocs, bool needsPlace)
    {
        var unplaced = needsPlace && _failure is not null ? PlacementFailure.Describe(_failure) : row.Unplaced;
        string?[] reasons = [.. allocs.Select(CauseOf).Distinct().Order(StringComparer.Ordinal), needsPlace ? WhyNotReplaced() : null];
        return row with { Lost = count, Unplaced = unplaced, Reason = $"{count} lost: {string.Join("; ", reasons.OfType<string>())}" };
    }

    private string? CauseOf(Allocation alloc) =>
        DisplacedWork.IsEvicted(alloc) ? EvictionOf(alloc)
        : !_work.IsOnSelectedNode(alloc) ? "an earlier drain moves it"
        : alloc.ClientStatus is AllocClientStatus.Lost or AllocClientStatus.Unknown ? "its node does not respond"
        : Job?.Type == JobType.System ? "the drain stops this system job"
        : Job?.Type != JobType.Service && alloc.IsMigrating ? "the deadline would kill this batch work"
        : IsEndedByDrain(alloc) ? "it cannot run again on a draining node"
        : null;

    private string EvictionOf(Allocation alloc) =>
        UuidKey.OfOrNull(alloc.PreemptedByAllocation) is { } id && _end.Allocs.Find(id)?.Record is { } winner
            ? $"evicted by {JobWaits.NameOf(new JobKey(winner.Namespace, winner.JobID), winner.Job, group: null)}"
            : "evicted";

    private string WhyNotReplaced() =>
        _end.Scheduling.PauseEvalBroker ? "the evaluation broker is paused"
        : _failure is not null ? PlacementFailure.Describe(_failure)
        : "no replacement runs at the end of the rehearsal";
}
