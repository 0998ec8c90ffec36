using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The nodes that take no work: they drain, are ineligible or are not ready. A machine in its first boot does not count.</summary>
internal sealed class UnavailableNodes
{
    private readonly HashSet<string> _firstBoots = [];

    public UnavailableNodes() => Peaks = new NodePeaks(IsUnavailable);

    public NodePeaks Peaks { get; }

    /// <summary>Gets the IDs of the nodes that have been initializing since their registration.</summary>
    public IReadOnlyList<string> FirstBoots => [.. _firstBoots];

    /// <summary>Takes the nodes from a state whose changes are not known.</summary>
    /// <param name="firstBoots">The <see cref="FirstBoots"/> of this state, or null if they are not known.</param>
    public void Load(Snapshot state, DateTimeOffset now, IReadOnlyList<string>? firstBoots)
    {
        _firstBoots.Clear();
        _firstBoots.UnionWith(firstBoots ?? Tables.RecordsOf(state.Nodes).Where(node => LooksNew(node, state)).Select(node => node.ID));
        Peaks.ForgetOpen();
        foreach (var node in Tables.RecordsOf(state.Nodes).Where(IsUnavailable))
        {
            Peaks.Record(null, node, new HistoryChange(state.Index, now, "node", node.ID, node.Name, ReasonOf(node), Request: null));
        }
    }

    /// <param name="changes">What the write has done to the node. There is at least one change.</param>
    public void Record(RowEdit<Node> edit, List<HistoryChange> changes)
    {
        var id = changes[0].ID;
        if (edit.After?.Status != NodeStatus.Initializing)
        {
            _firstBoots.Remove(id);
        }
        else if (edit.Before is null)
        {
            _firstBoots.Add(id);
        }

        var reason = edit.After is null ? null : ReasonOf(edit.After);
        Peaks.Record(edit.Before, edit.After, changes.Find(change => change.Change == reason) ?? changes[0]);
    }

    private static bool LooksNew(Node node, Snapshot state) =>
        node is { Status: NodeStatus.Initializing, LastDrain: null } && state.AllocsOnNode(UuidKey.Of(node.ID)).IsEmpty;

    private static string ReasonOf(Node node) => node switch
    {
        { DrainStrategy: not null } => HistoryChange.DrainStarted,
        { Status: not NodeStatus.Ready } => node.Status,
        _ => node.SchedulingEligibility,
    };

    private bool IsUnavailable(Node node) =>
        node is not { DrainStrategy: null, Status: NodeStatus.Ready, SchedulingEligibility: not NodeEligibility.Ineligible }
        && !_firstBoots.Contains(node.ID);
}
