using NomadNodes.Emulator.History;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>The failed work that awaits its reschedule when a rehearsal begins. Its room looks free, so a drain can take it.</summary>
internal sealed class AwaitedReschedules(Snapshot start)
{
    // A group that is already queued lacks room without the drain.
    private readonly ILookup<GroupKey, Allocation> _failed = Tables.RecordsOf(start.Allocs)
        .Where(alloc => IsUnreplaced(alloc) && FollowUpOf(alloc, start)?.Status == EvalStatus.Pending)
        .Where(alloc => JobWaits.FailureOf(start, new JobKey(alloc.Namespace, alloc.JobID), alloc.TaskGroup) is null)
        .ToLookup(GroupKey.Of);

    public IEnumerable<GroupKey> Groups => _failed.Select(group => group.Key);

    public bool Contains(GroupKey group) => _failed.Contains(group);

    /// <param name="end">The latest end of the rehearsal.</param>
    public bool AreOver(Snapshot state, DateTimeOffset end) => _failed.SelectMany(group => group).All(alloc =>
        FollowUpOf(alloc, state) is not { Status: EvalStatus.Pending } eval || eval.DelayedUntil?.ToDateTimeOffset() > end);

    public IEnumerable<GroupKey> GroupsWithoutPlace(Snapshot state) => Groups.Where(group => CountWithoutPlace(state, group) > 0);

    public int CountWithoutPlace(Snapshot state, GroupKey group) => _failed[group].Count(alloc =>
        IsUnreplaced(state.Allocs.Find(UuidKey.Of(alloc.ID))?.Record)
        && FollowUpOf(alloc, state)?.FailedTGAllocs?.ContainsKey(group.TaskGroup) == true);

    private static bool IsUnreplaced(Allocation? alloc) =>
        alloc is { ClientStatus: AllocClientStatus.Failed, IsServerTerminal: false, NextAllocation: "" };

    private static Evaluation? FollowUpOf(Allocation alloc, Snapshot state) =>
        UuidKey.OfOrNull(alloc.FollowupEvalID) is { } id ? state.Evals.Find(id)?.Record : null;
}
