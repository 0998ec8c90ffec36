using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The nodes that take no work. A machine in its first boot does not count.</summary>
internal sealed class UnavailableNodes
{
    private readonly HashSet<string> _firstBoots = [];

    public NodePeaks Peaks { get; } = new();

    /// <summary>Gets the IDs of the nodes that have been initializing since their registration.</summary>
    public IReadOnlyList<string> FirstBoots => [.. _firstBoots];

    /// <summary>Forgets the present nodes, before those of a state whose changes are not known are recorded.</summary>
    /// <param name="firstBoots">The <see cref="FirstBoots"/> of this state, or null if they are not known.</param>
    public void Begin(Snapshot state, IReadOnlyList<string>? firstBoots)
    {
        _firstBoots.Clear();
        _firstBoots.UnionWith(firstBoots ?? Tables.RecordsOf(state.Nodes).Where(node => LooksNew(node, state)).Select(node => node.ID));
        Peaks.ForgetOpen();
    }

    /// <summary>Follows the first boot of a node. Call it for each write, before <see cref="Record"/>.</summary>
    public void FollowBoot(RowEdit<Node> edit)
    {
        var id = (edit.After ?? edit.Before)!.ID;
        if (edit.After?.Status != NodeStatus.Initializing)
        {
            _firstBoots.Remove(id);
        }
        else if (edit.Before is null)
        {
            _firstBoots.Add(id);
        }
    }

    /// <inheritdoc cref="NodePeaks.Record"/>
    public void Record(Node? before, Node? after, HistoryChange change) =>
        Peaks.Record(before, _firstBoots.Contains(change.ID) ? null : after, change);

    /// <summary>Gets the change that names why a node takes no work, or null if it does.</summary>
    public static string? ReasonOf(Node node, bool isOff, bool hasBrokenDriver) => node switch
    {
        { DrainStrategy: not null } => HistoryChange.DrainStarted,
        { Status: not NodeStatus.Ready } => node.Status,
        { SchedulingEligibility: NodeEligibility.Ineligible } => NodeEligibility.Ineligible,
        _ when isOff => HistoryChange.TurnedOff,
        _ => hasBrokenDriver ? HistoryChange.DriverFailed : null,
    };

    private static bool LooksNew(Node node, Snapshot state) =>
        node is { Status: NodeStatus.Initializing, LastDrain: null } && state.AllocsOnNode(UuidKey.Of(node.ID)).IsEmpty;
}
