using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Clutter;

/// <summary>Tells what the clutter did from what others did. The marks are in the stored state, so they outlast its replacement.</summary>
internal static class ClutterMarks
{
    private const string Key = ClutterSizes.MarkKey;

    /// <summary>Gets the drain of the clutter's nodes, which has no deadline.</summary>
    public static DrainChange Drain { get; } = new(
        new DrainSpec(0, IgnoreSystemJobs: true), MarkEligible: false, MetaOf(ClutterKind.Draining), DrainMetadata.AccessorWithoutToken);

    public static Dictionary<string, string> MetaOf(string kind) => new() { [Key] = kind };

    public static string? KindOf(Node node) => ClutterIds.Contains(node.ID) ? node.Meta?.GetValueOrDefault(Key) : null;

    public static string? KindOf(Job? job) => job?.Meta?.GetValueOrDefault(Key);

    /// <summary>Gets whether a node is clutter that has never taken work, and that no client has drained.</summary>
    public static bool IsUnavailableByItself(Node node) =>
        KindOf(node) is not (null or ClutterKind.Foreign) && (node.LastDrain is null || HasOwnDrain(node));

    /// <summary>Gets whether a node has the drain of the clutter. A request that updates a drain can keep its metadata.</summary>
    public static bool HasOwnDrain(Node node) =>
        node is { DrainStrategy: { Deadline: 0, IgnoreSystemJobs: true }, LastDrain.Meta: { } meta } && meta.ContainsKey(Key);

    public static bool IsDead(Node node) => node.Status == NodeStatus.Down && KindOf(node) is ClutterKind.Down or ClutterKind.SameName;

    /// <summary>Gets whether a drain waits for work of the clutter, and for nothing else.</summary>
    public static bool HoldsDrain(IEnumerable<Allocation> allocs) =>
        !DrainPlanner.IsDone(allocs) && DrainPlanner.IsDone(allocs.Where(alloc => KindOf(alloc.Job) is null));
}
