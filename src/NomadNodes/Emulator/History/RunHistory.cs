using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>
/// What has happened since the start or the last reset. It follows every write, so its extremes are exact, even if the list of changes has
/// dropped the writes that reached them. This type is thread-safe.
/// </summary>
internal sealed class RunHistory(
    StateStore store,
    NodeAgentStates agents,
    MachineEndWarnings ends,
    Disturbances disturbances,
    [ClusterTime] TimeProvider clock,
    ServerSettings settings) : IWriteObserver, IStatefulService
{
    private readonly Lock _lock = new();
    private Run _run = new(0, default);

    public HistoryView Read()
    {
        lock (_lock)
        {
            var now = clock.GetUtcNow();
            return new HistoryView(
                _run.Index,
                _run.Since,
                [.. _run.Drains.All],
                [
                    .. _run.Groups.All
                        .Select(group => group.ToView(now, store.Current))
                        .OrderBy(group => $"{group.Namespace} {group.JobID} {group.TaskGroup}", StringComparer.Ordinal),
                ],
                _run.Groups.Dropped,
                [.. _run.Changes],
                _run.Dropped)
            {
                DrainEnds = _run.DrainEnds,
                UnavailablePeaks = [.. _run.Unavailable.Peaks.All],
                Available = [.. _run.Available.All],
            };
        }
    }

    /// <summary>Gets whether the driver has failed during the test, and has not recovered.</summary>
    public bool IsBroken(string node, string driver)
    {
        lock (_lock)
        {
            return _run.Broken.Of(node).Contains(driver);
        }
    }

    /// <summary>Begins again with the present state.</summary>
    public Task ClearAsync() => store.WriteAsync(_ =>
    {
        // The writer runs this, so no commit can come in between.
        lock (_lock)
        {
            var (watched, turnedOff) = (_run.Groups.Watched, _run.Groups.TurnedOff);
            var firstBoots = _run.Unavailable.FirstBoots;
            _run = new Run(store.Current.Index, clock.GetUtcNow())
            {
                Drained = _run.Drained,
                Troubles = _run.Troubles,
                Broken = _run.Broken,
            };
            Load(store.Current, previous: store.Current, previousEnd: clock.GetUtcNow(), watched, turnedOff);
            LoadAvailability(store.Current, firstBoots);
        }

        return 0;
    });

    /// <summary>Compares each group with its present number of running allocations from now on, as a rehearsal does.</summary>
    /// <param name="observed">Receives each group at once, and then whenever a write may have changed it.</param>
    public void TakeBaseline(Action<GroupHistory, DateTimeOffset> observed)
    {
        lock (_lock)
        {
            _run.Groups.Observed = observed;
            foreach (var group in _run.Groups.All)
            {
                group.TakeBaseline();
                observed(group, clock.GetUtcNow());
            }
        }
    }

    public void OnWritten(WriteRecord write)
    {
        lock (_lock)
        {
            // Pools are recorded before nodes, because the registration of a node can create its pool.
            foreach (var edit in write.Pools.Where(edit => (edit.After ?? edit.Before) is not null))
            {
                Add(HistoryChange.Of(write, edit));
            }

            foreach (var edit in Merged(write.Nodes))
            {
                Record(write, edit);
            }

            _run.Available.Observe();
            _run.Groups.Record(write, store.Current, node => HasReported(write, node));
        }
    }

    /// <summary>Called by the writer before a machine turns off. Its next start is a write of its node.</summary>
    public void OnTurningOff(MachineEnd end)
    {
        lock (_lock)
        {
            var change = HistoryChange.Of(end.Node, HistoryChange.TurnedOff, store.Current.Index, clock.GetUtcNow());
            RecordAvailability(end.Node, end.Node, isAvailable: false, change);
            _run.Available.Observe();
            if (end is { IsOfService: true, IsBusy: true, Node.DrainStrategy: not null })
            {
                _run.Drained.MarkTooLate(end.Node.ID);
            }

            // After other ends, a right service cannot act before Nomad has noticed them.
            if (end.IsOfService)
            {
                _run.Groups.TurnOff([.. end.Running, .. end.Stopping.Where(alloc => alloc.IsServerTerminal)], change, store.Current);
            }
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return kind is ReplacementKind.Restart
                ? new SavedRun(_run, store.Current.Index)
                : new SavedProgress(
                    _run.Groups.Watched, _run.Unavailable.FirstBoots, _run.Drained.TooLate, _run.Groups.TurnedOff, _run.Broken);
        }
    }

    /// <summary>Only a reset begins the history again. Otherwise its extremes stay, and it follows the new state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        var state = replacement.State;
        lock (_lock)
        {
            if (replacement.Saved.Find<SavedRun>() is { } earlier)
            {
                _run = earlier.Run;
                Add(OfCluster(state, "restarted"));
                // The index differs if the data directory was replaced during the downtime. The state is then loaded again.
                if (earlier.Index == state.Index)
                {
                    return;
                }
            }
            else if (replacement.Kind is ReplacementKind.Start or ReplacementKind.Reset)
            {
                _run = new Run(state.Index, clock.GetUtcNow());
            }
            else
            {
                Add(OfCluster(state, "restored"));
            }

            _run.Troubles.Load(state);
            var saved = replacement.Saved.Find<SavedProgress>();
            _run.Drained.Load(state, saved?.LateDrains ?? []);
            _run.Broken = saved?.Broken ?? BrokenDrivers.None;
            LoadAvailability(state, saved?.FirstBoots);
            var turnedOff = replacement.Kind is ReplacementKind.RestoreAsNomad ? StillTurnedOffIn(state) : saved?.TurnedOffWork;
            Load(state, replacement.Previous, replacement.Before, saved?.WatchedGroups ?? StillWatchedIn(state), turnedOff ?? []);
        }
    }

    /// <summary>
    /// Gets the watched groups that have a started allocation in the new state. A document does not record which groups have reached their
    /// full count.
    /// </summary>
    private List<GroupKey> StillWatchedIn(Snapshot state) =>
    [
        .. _run.Groups.Watched.Where(key => state.AllocsOfJob(new JobKey(key.Namespace, key.JobID))
            .Any(alloc => alloc.TaskGroup == key.TaskGroup && alloc.ClientStatus != AllocClientStatus.Pending)),
    ];

    /// <summary>Gets the work of the machines that the service has ended. They do not notice a restore as Nomad.</summary>
    private List<string> StillTurnedOffIn(Snapshot state) =>
    [
        .. Tables.RecordsOf(state.Nodes)
            .Where(node => ends.IsBlamedOnService(UuidKey.Of(node.ID)))
            .SelectMany(node => MachineEnd.WorkOn(node, state), (_, alloc) => alloc.ID),
    ];

    private bool HasReported(WriteRecord write, string node) =>
        !agents.Of(UuidKey.Of(node)).IsOff
        && write.Nodes.Any(edit => edit.After?.ID == node && edit.After.LastAllocUpdateIndex > edit.Before?.LastAllocUpdateIndex);

    /// <summary>A write can change a node in several steps, which no client sees.</summary>
    private static IEnumerable<RowEdit<Node>> Merged(IReadOnlyList<RowEdit<Node>> edits) => edits
        .GroupBy(edit => (edit.After ?? edit.Before)?.ID)
        .Select(steps => steps.Last() with { Before = steps.First().Before })
        .Where(edit => (edit.After ?? edit.Before) is not null);

    private static bool IsDraining(Node? node) => node is { DrainStrategy: not null } && !ClutterMarks.HasOwnDrain(node);

    private HistoryChange OfCluster(Snapshot state, string change) =>
        new(state.Index, clock.GetUtcNow(), "cluster", ID: "", Name: "", change, Request: null);

    private void Load(
        Snapshot state, Snapshot previous, DateTimeOffset previousEnd, IReadOnlyList<GroupKey> watched, IReadOnlyList<string> turnedOff)
    {
        _run.Drains.ForgetOpen();
        foreach (var (_, row) in state.Nodes.Rows)
        {
            if (row.Record is var node && IsDraining(node))
            {
                _run.Drains.Record(null, node, HistoryChange.OfOpenDrain(node));
            }
        }

        _run.Groups.Load(state, previous, previousEnd, clock.GetUtcNow(), watched, turnedOff);
    }

    private void LoadAvailability(Snapshot state, IReadOnlyList<string>? firstBoots)
    {
        var now = clock.GetUtcNow();
        _run.Unavailable.Begin(state, firstBoots);
        _run.Available.ForgetPresent();
        foreach (var node in Tables.RecordsOf(state.Nodes))
        {
            var reason = WhyUnavailable(node);
            RecordAvailability(null, node, isAvailable: reason is null, HistoryChange.Of(node, reason ?? node.Status, state.Index, now));
        }

        _run.Available.Observe();
    }

    private string? WhyUnavailable(Node? node) => node is null
        ? HistoryChange.Removed
        : UnavailableNodes.ReasonOf(node, agents.Of(UuidKey.Of(node.ID)).IsOff, hasBrokenDriver: !_run.Broken.Of(node.ID).IsEmpty);

    private void RecordAvailability(Node? before, Node? after, bool isAvailable, HistoryChange change)
    {
        var isUnavailable = !isAvailable && after is not null && !ClutterMarks.IsUnavailableByItself(after);
        _run.Unavailable.Record(before, isUnavailable ? after : null, change);
        if (!ClutterIds.Contains(change.ID))
        {
            _run.Available.Record(before, after, isAvailable, change);
        }
    }

    private HistoryChange ChangeOf(WriteRecord write, RowEdit<Node> edit, string name)
    {
        var change = HistoryChange.Of(write, edit, name);
        var isDueToClutter = name is HistoryChange.Removed
            ? ClutterMarks.IsDead(edit.Before!)
            : change.EndedBy is DrainEnder.Deadline && ClutterMarks.HoldsDrain(store.Current.AllocsOnNode(UuidKey.Of(change.ID)));
        return isDueToClutter ? change with { IsDueToClutter = true } : change;
    }

    private void Record(WriteRecord write, RowEdit<Node> edit)
    {
        List<string> failedDrivers = [.. BrokenDrivers.FailedIn(edit, agents.Of(UuidKey.Of((edit.After ?? edit.Before)!.ID)))];
        var names = HistoryChange.NamesOf(edit, hasDriverFailed: failedDrivers.Count > 0);
        List<HistoryChange> changes = [.. names.Select(name => _run.Drained.Record(ChangeOf(write, edit, name)))];
        foreach (var change in changes)
        {
            Add(change);
            _run.Troubles.Record(change);
            if (change.EndedBy is not null)
            {
                _run.DrainEnds = _run.DrainEnds.With(_run.Troubles.DrainStartOf(change.ID), change);
            }
        }

        var start = changes.Find(change => change.Change == HistoryChange.DrainStarted);
        if (start is not null && ends.IsBlamedOnService(UuidKey.Of(start.ID)))
        {
            _run.Drained.MarkTooLate(start.ID);
        }

        FollowDrivers(edit, failedDrivers);

        // The start of a machine can leave its node as it was, so a write without changes counts, too.
        var reason = WhyUnavailable(edit.After);
        var cause = changes.Find(change => change.Change == reason)
            ?? changes.FirstOrDefault()
            ?? HistoryChange.Of(write, edit, reason ?? NodeStatus.Ready);
        _run.Drains.Record(edit.Before, IsDraining(edit.After) ? edit.After : null, start ?? cause);
        _run.Unavailable.FollowBoot(edit);
        RecordAvailability(edit.Before, edit.After, isAvailable: reason is null, cause);
    }

    private void FollowDrivers(RowEdit<Node> edit, List<string> failed)
    {
        foreach (var driver in failed)
        {
            disturbances.Note($"the driver {driver} of the node {edit.After!.Name} failed");
        }

        foreach (var driver in BrokenDrivers.RecoveredIn(edit).Where(name => _run.Broken.Of(edit.After!.ID).Contains(name)))
        {
            disturbances.Note($"the driver {driver} of the node {edit.After!.Name} recovered");
        }

        _run.Broken = _run.Broken.After(edit, failed);
    }

    private void Add(HistoryChange change)
    {
        _run.Changes.Enqueue(change);
        if (_run.Changes.Count > settings.History.Capacity)
        {
            _run.Changes.Dequeue();
            _run.Dropped++;
        }
    }

    private sealed record Run(ulong Index, DateTimeOffset Since)
    {
        public NodePeaks Drains { get; } = new();

        public UnavailableNodes Unavailable { get; } = new();

        public AvailableNodes Available { get; } = new();

        public DrainedNodes Drained { get; init; } = new();

        public NodeTroubles Troubles { get; init; } = new();

        public BrokenDrivers Broken { get; set; } = BrokenDrivers.None;

        public DrainEnds DrainEnds { get; set; } = DrainEnds.None;

        public GroupHistories Groups => field ??= new GroupHistories(Drains, Troubles);

        public Queue<HistoryChange> Changes { get; } = new();

        public long Dropped { get; set; }
    }

    /// <param name="Index">The index of the state that the run has followed.</param>
    private sealed record SavedRun(Run Run, ulong Index);

    private sealed record SavedProgress(
        IReadOnlyList<GroupKey> WatchedGroups,
        IReadOnlyList<string> FirstBoots,
        IReadOnlyList<string> LateDrains,
        IReadOnlyList<string> TurnedOffWork,
        BrokenDrivers Broken);
}
