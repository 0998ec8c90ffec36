using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The nodes that can be removed safely: their last drain is complete, and they have not been eligible since.</summary>
internal sealed class DrainedNodes
{
    private readonly HashSet<string> _ids = [];

    /// <summary>Finds the drained nodes in a state whose earlier changes are not known.</summary>
    public void Load(Snapshot state)
    {
        _ids.Clear();
        _ids.UnionWith(Tables.RecordsOf(state.Nodes).Where(node => IsDrained(node, state)).Select(node => node.ID));
    }

    /// <summary>Records a change of a node, and returns it. For a removal, the result states whether the node was drained.</summary>
    public HistoryChange Record(HistoryChange change)
    {
        switch (change.Change)
        {
            case HistoryChange.Removed:
                return change with { Drained = _ids.Remove(change.ID) };
            case HistoryChange.DrainCompleted:
                _ids.Add(change.ID);
                break;
            // An eligible node can get new allocations.
            case HistoryChange.DrainStarted or NodeEligibility.Eligible:
                _ids.Remove(change.ID);
                break;
        }

        return change;
    }

    // The allocations show whether the node was eligible for a while after its drain.
    private static bool IsDrained(Node node, Snapshot state) =>
        node is { DrainStrategy: null, LastDrain.Status: DrainStatus.Complete, SchedulingEligibility: NodeEligibility.Ineligible }
        && state.AllocsOnNode(UuidKey.Of(node.ID)).All(alloc => alloc.IsTerminal || alloc.Job?.Type is JobType.System or JobType.Sysbatch);
}
