using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The last drain and the loss of each node, which are the reasons why its allocations stop.</summary>
internal sealed class NodeTroubles
{
    // Up to this many removed nodes are remembered, because their allocations are lost in a later write than the removal.
    private const int MaxRemoved = 10_000;

    private static readonly Trouble None = new(null, null, null);

    private readonly Dictionary<string, Trouble> _nodes = [];
    private readonly Queue<string> _removed = [];

    /// <summary>Takes the open drains from a state whose changes are not known.</summary>
    public void Load(Snapshot state)
    {
        _nodes.Clear();
        _removed.Clear();
        foreach (var node in Tables.RecordsOf(state.Nodes).Where(node => node.DrainStrategy is not null))
        {
            Record(HistoryChange.OfOpenDrain(node));
        }
    }

    public void Record(HistoryChange change)
    {
        var known = _nodes.GetValueOrDefault(change.ID, None);
        var next = change.Change switch
        {
            HistoryChange.DrainStarted => known with { DrainStart = change, DrainEnd = null },
            HistoryChange.DrainCompleted or HistoryChange.DrainCanceled => known with { DrainEnd = change },
            HistoryChange.Registered => None,
            NodeStatus.Ready or NodeStatus.Initializing => known with { Loss = null },
            _ => change.IsLoss ? known with { Loss = known.Loss ?? change } : known,
        };
        if (next != known)
        {
            _nodes[change.ID] = next;
        }

        if (change.Change is HistoryChange.Removed)
        {
            _removed.Enqueue(change.ID);
            if (_removed.Count > MaxRemoved)
            {
                _nodes.Remove(_removed.Dequeue());
            }
        }
    }

    public HistoryChange? DrainStartOf(string node) => _nodes.GetValueOrDefault(node)?.DrainStart;

    /// <summary>Gets the changes of its node that stop an allocation. There are none if it stops for another reason.</summary>
    /// <param name="alloc">The allocation before the write that stops it.</param>
    public IReadOnlyList<HistoryChange> CausesOf(Allocation alloc)
    {
        var (start, end, loss) = _nodes.GetValueOrDefault(alloc.NodeID, None);
        // A request can also make an allocation move, long after a drain was cancelled.
        var markedAt = Timestamp.FromUnixNanoseconds(alloc.ModifyTime).ToDateTimeOffset();
        var isDrained = alloc.IsMigrating
            && (end is null || (alloc.DesiredTransition.Reschedule != true && markedAt <= end.Time + MoveBatch.Window));
        HistoryChange?[] causes = isDrained || loss is { IsLossInDrain: true } ? [start, end, loss] : [loss];
        return [.. causes.OfType<HistoryChange>()];
    }

    /// <summary>Gets the end of a machine, after the start of its drain if that is open.</summary>
    public IReadOnlyList<HistoryChange> CausesOf(HistoryChange end) =>
        _nodes.GetValueOrDefault(end.ID) is { DrainStart: { } start, DrainEnd: null } ? [start, end] : [end];

    private sealed record Trouble(HistoryChange? DrainStart, HistoryChange? DrainEnd, HistoryChange? Loss);
}
