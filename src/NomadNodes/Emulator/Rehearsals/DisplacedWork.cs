using NomadNodes.Emulator.History;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>The work that a rehearsal follows: that of all draining nodes, what is evicted, and what awaits a reschedule.</summary>
internal sealed class DisplacedWork
{
    private readonly HashSet<string> _drainingNodes;
    private readonly HashSet<GroupKey> _selectedGroups;
    private readonly UnmodelledVolumes _volumes;

    /// <param name="start">The state before the drains of the selected nodes begin.</param>
    public DisplacedWork(Snapshot start, IEnumerable<Node> selected)
    {
        Start = start;
        Reschedules = new AwaitedReschedules(start);
        SelectedNodes = selected.Select(node => node.ID).ToHashSet();
        _drainingNodes =
            [.. SelectedNodes, .. Tables.RecordsOf(start.Nodes).Where(node => node.DrainStrategy is not null).Select(node => node.ID)];
        _selectedGroups = [.. Tables.RecordsOf(start.Allocs).Where(alloc => IsOnSelectedNode(alloc) && IsOpen(alloc)).Select(GroupKey.Of)];
        _volumes = new UnmodelledVolumes(Tables.RecordsOf(start.Nodes).SelectMany(node => UnmodelledVolumes.DynamicOf(node.HostVolumes)));
    }

    public Snapshot Start { get; }

    public AwaitedReschedules Reschedules { get; }

    public IReadOnlySet<string> SelectedNodes { get; }

    /// <summary>Gets whether an allocation still has work to do. One that a drain is stopping needs another place for it.</summary>
    public static bool IsOpen(Allocation alloc) => !alloc.IsClientTerminal && (!alloc.IsServerTerminal || alloc.IsMigrating);

    public static bool IsEvicted(Allocation alloc) => alloc.DesiredStatus == AllocDesiredStatus.Evict;

    public bool IsOnSelectedNode(Allocation alloc) => SelectedNodes.Contains(alloc.NodeID);

    /// <param name="alloc">An allocation of the start, or of a later state.</param>
    public bool Contains(Allocation alloc) =>
        (_drainingNodes.Contains(alloc.NodeID) || alloc.IsMigrating || IsEvicted(alloc))
        && (Start.Allocs.Find(UuidKey.Of(alloc.ID))?.Record is not { } atStart || IsOpen(atStart));

    public HashSet<GroupKey> GroupsIn(Snapshot state) =>
    [
        .. Tables.RecordsOf(state.Allocs).Where(Contains).Select(GroupKey.Of),
        .. Reschedules.GroupsWithoutPlace(state),
        .. Reschedules.Groups.Where(group => UnmodelledVolumesOf(group).Count > 0),
    ];

    public IReadOnlyList<string> UnmodelledVolumesOf(GroupKey key) =>
        _volumes.Among(Start.Jobs.Find(new JobKey(key.Namespace, key.JobID))?.Record.FindGroup(key.TaskGroup)?.Volumes?.Values ?? []);

    /// <summary>Gets whether the drains of the selected nodes have ended, and what they moved runs again or has no place.</summary>
    /// <param name="end">The latest end of the rehearsal.</param>
    public bool AreSelectedDrainsOver(Snapshot state, DateTimeOffset end) =>
        !SelectedNodes.Any(node => IsDraining(state, node)) && _selectedGroups.All(group => IsSettled(state, group, end));

    /// <summary>Gets the same for all drains, and for the evicted and the failed work.</summary>
    public bool AreAllDrainsOver(Snapshot state, DateTimeOffset end) =>
        !_drainingNodes.Any(node => IsDraining(state, node))
        && Reschedules.AreOver(state, end)
        && GroupsIn(state).All(group => IsSettled(state, group, end));

    private static bool IsDraining(Snapshot state, string node) => state.Nodes.Find(UuidKey.Of(node))?.Record.DrainStrategy is not null;

    /// <summary>No evaluation is due before the end, and no allocation is starting or stopping.</summary>
    private static bool IsSettled(Snapshot state, GroupKey key, DateTimeOffset end)
    {
        var job = new JobKey(key.Namespace, key.JobID);
        return state.EvalsOfJob(job).All(eval => eval.Status != EvalStatus.Pending || eval.DelayedUntil?.ToDateTimeOffset() > end)
            && !state.AllocsOfJob(job).Any(alloc =>
                alloc.TaskGroup == key.TaskGroup
                && !alloc.IsClientTerminal
                && (alloc.IsServerTerminal || alloc.ClientStatus == AllocClientStatus.Pending));
    }
}
