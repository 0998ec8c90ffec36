using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The nodes that can be removed safely: their last drain is complete, and they have not been eligible since.</summary>
internal sealed class DrainedNodes
{
    private readonly HashSet<string> _ids = [];
    private readonly HashSet<string> _tooLate = [];

    /// <summary>Gets the nodes whose last drain does not count, because the service has ended their work before it could move.</summary>
    public IReadOnlyList<string> TooLate => [.. _tooLate];

    /// <summary>Finds the drained nodes in a state whose earlier changes are not known.</summary>
    /// <param name="tooLate">The <see cref="TooLate"/> of this state.</param>
    public void Load(Snapshot state, IReadOnlyList<string> tooLate)
    {
        _tooLate.Clear();
        _tooLate.UnionWith(tooLate);
        _ids.Clear();
        _ids.UnionWith(Tables.RecordsOf(state.Nodes).Where(node => IsDrained(node, state)).Select(node => node.ID));
    }

    /// <summary>Records that the open drain of a node does not count.</summary>
    public void MarkTooLate(string id) => _tooLate.Add(id);

    /// <summary>Records a change of a node, and returns it. For a removal, the result states whether the node was drained.</summary>
    public HistoryChange Record(HistoryChange change)
    {
        switch (change.Change)
        {
            case HistoryChange.Removed:
                var (isComplete, isTooLate) = (_ids.Remove(change.ID), _tooLate.Remove(change.ID));
                return change with { Drained = isComplete && !isTooLate, IsDrainTooLate = isComplete && isTooLate };
            case HistoryChange.DrainCompleted:
                _ids.Add(change.ID);
                break;
            // An eligible node can get new allocations.
            case HistoryChange.DrainStarted or NodeEligibility.Eligible:
                _ids.Remove(change.ID);
                _tooLate.Remove(change.ID);
                break;
        }

        return change;
    }

    // The allocations show whether the node was eligible for a while after its drain.
    private static bool IsDrained(Node node, Snapshot state) =>
        node is { DrainStrategy: null, LastDrain.Status: DrainStatus.Complete, SchedulingEligibility: NodeEligibility.Ineligible }
        && state.AllocsOnNode(UuidKey.Of(node.ID)).All(alloc => alloc.IsTerminal || alloc.Job?.Type is JobType.System or JobType.Sysbatch);
}
