using System.Text.Json.Serialization;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>A change of a node or a node pool.</summary>
/// <param name="Index">The index of the write.</param>
/// <param name="Time">The time of the write on the cluster's clock.</param>
/// <param name="Kind">node, pool, or cluster for a restore, an import or a restart.</param>
/// <param name="ID">The ID of the node or the name of the pool.</param>
/// <param name="Name">The name of the node or the pool.</param>
/// <param name="Change">What has happened, such as drain-started.</param>
/// <param name="Request">The request that caused the change; null if the cluster acted by itself.</param>
internal sealed record HistoryChange(
    ulong Index, DateTimeOffset Time, string Kind, string ID, string Name, string Change, WriteCause? Request)
{
    public const string DrainStarted = "drain-started";
    public const string DrainCompleted = "drain-completed";
    public const string Removed = "removed";

    /// <summary>For the removal of a node, whether its last drain was complete and it has not been eligible since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Drained { get; init; }

    public static HistoryChange Of(WriteRecord write, RowEdit<Node> edit, string change)
    {
        var node = (edit.After ?? edit.Before)!;
        return new(edit.Index == 0 ? write.Index : edit.Index, write.Time, "node", node.ID, node.Name, change, write.Request);
    }

    public static HistoryChange Of(WriteRecord write, RowEdit<NodePool> edit)
    {
        var name = (edit.After ?? edit.Before)!.Name;
        var change = edit.Before is null ? "created" : edit.After is null ? "deleted" : "updated";
        return new(edit.Index == 0 ? write.Index : edit.Index, write.Time, "pool", name, name, change, write.Request);
    }

    /// <summary>Describes a drain that began before the history.</summary>
    public static HistoryChange OfOpenDrain(Node node) =>
        new(node.ModifyIndex, node.DrainStrategy!.StartedAt.ToDateTimeOffset(), "node", node.ID, node.Name, DrainStarted, Request: null);

    /// <summary>Names what one write has done to a node.</summary>
    public static IEnumerable<string> NamesOf(RowEdit<Node> edit)
    {
        if (edit is not { Before: { } before, After: { } after })
        {
            return edit.After is null ? [Removed] : edit.After.DrainStrategy is null ? ["registered"] : ["registered", DrainStarted];
        }

        string?[] names =
        [
            DrainChange(before, after),
            before.SchedulingEligibility == after.SchedulingEligibility ? null : after.SchedulingEligibility,
            before.Status == after.Status ? null : after.Status,
        ];
        return names is [null, null, null] && !IsBookkeeping(before, after) ? ["updated"] : names.OfType<string>();
    }

    // Each report of a client about its allocations does this to its node.
    private static bool IsBookkeeping(Node before, Node after) =>
        after == before with { ModifyIndex = after.ModifyIndex, LastAllocUpdateIndex = after.LastAllocUpdateIndex };

    private static string? DrainChange(Node before, Node after) => (before.DrainStrategy, after.DrainStrategy) switch
    {
        (null, not null) => DrainStarted,
        (not null, null) => after.LastDrain?.Status == DrainStatus.Canceled ? "drain-canceled" : DrainCompleted,
        var (one, other) => one == other ? null : "drain-updated",
    };
}
