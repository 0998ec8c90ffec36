using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>
/// What has happened since the start or the last reset. It follows every write, so its extremes are exact, even if the list of changes has
/// dropped the writes that reached them. This type is thread-safe.
/// </summary>
internal sealed class RunHistory(StateStore store, [ClusterTime] TimeProvider clock, ServerSettings settings) : IWriteObserver
{
    private readonly Lock _lock = new();
    private Run _run = new(0, default);
    private bool _isContinued;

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
                        .Select(group => group.ToView(now))
                        .OrderBy(group => $"{group.Namespace} {group.JobID} {group.TaskGroup}", StringComparer.Ordinal),
                ],
                _run.Groups.Dropped,
                [.. _run.Changes],
                _run.Dropped);
        }
    }

    /// <summary>Begins again with the present state.</summary>
    public Task ClearAsync() => store.WriteAsync(_ =>
    {
        // The writer runs this, so no commit can come in between.
        lock (_lock)
        {
            var watched = _run.Groups.All.Where(group => group.IsWatched).Select(group => group.Key);
            _run = new Run(store.Current.Index, clock.GetUtcNow());
            Load(store.Current, watched);
        }

        return 0;
    });

    /// <summary>Takes over the history of the server before its restart. It must be called before the state is observed.</summary>
    public void Continue(RunHistory earlier) => (_run, _isContinued) = (earlier._run, true);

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
            // A registration creates the pool of its node.
            foreach (var edit in write.Pools.Where(edit => (edit.After ?? edit.Before) is not null))
            {
                Add(HistoryChange.Of(write, edit));
            }

            foreach (var edit in Merged(write.Nodes))
            {
                Follow(write, edit);
            }

            _run.Groups.Follow(write);
        }
    }

    public void OnReplaced(Snapshot snapshot, ReplacementKind kind)
    {
        lock (_lock)
        {
            if (_isContinued)
            {
                _isContinued = false;
                Add(OfCluster(snapshot, "restarted"));
                return;
            }

            if (kind is ReplacementKind.Reset)
            {
                _run = new Run(snapshot.Index, clock.GetUtcNow());
            }
            else
            {
                Add(OfCluster(snapshot, "restored"));
                _run.Drains.ForgetOpenDrains();
            }

            Load(snapshot, watched: []);
        }
    }

    /// <summary>A write can change a node in several steps, which no client sees.</summary>
    private static IEnumerable<RowEdit<Node>> Merged(IReadOnlyList<RowEdit<Node>> edits) => edits
        .GroupBy(edit => (edit.After ?? edit.Before)?.ID)
        .Select(steps => steps.Last() with { Before = steps.First().Before })
        .Where(edit => (edit.After ?? edit.Before) is not null);

    private HistoryChange OfCluster(Snapshot state, string change) =>
        new(state.Index, clock.GetUtcNow(), "cluster", ID: "", Name: "", change, Request: null);

    private void Load(Snapshot state, IEnumerable<GroupKey> watched)
    {
        foreach (var (_, row) in state.Nodes.Rows)
        {
            if (row.Record is { DrainStrategy: not null } node)
            {
                _run.Drains.Follow(null, node, HistoryChange.OfOpenDrain(node));
            }
        }

        _run.Groups.Load(state, clock.GetUtcNow(), watched);
    }

    private void Follow(WriteRecord write, RowEdit<Node> edit)
    {
        List<HistoryChange> changes = [.. HistoryChange.NamesOf(edit).Select(name => HistoryChange.Of(write, edit, name))];
        changes.ForEach(Add);
        if (changes.Count > 0)
        {
            _run.Drains.Follow(edit.Before, edit.After, changes.Find(change => change.Change == HistoryChange.DrainStarted) ?? changes[0]);
        }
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
        public DrainPeaks Drains { get; } = new();

        public GroupHistories Groups => field ??= new GroupHistories(Drains);

        public Queue<HistoryChange> Changes { get; } = new();

        public long Dropped { get; set; }
    }
}
