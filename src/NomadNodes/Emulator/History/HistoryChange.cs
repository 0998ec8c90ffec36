using System.Globalization;
using System.Text.Json.Serialization;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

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
    public const string DrainCanceled = "drain-canceled";
    public const string DriverFailed = "driver-failed";
    public const string DriverRecovered = "driver-recovered";
    public const string Registered = "registered";
    public const string Removed = "removed";

    /// <summary>The end of a machine is no write. So it is not in the list of changes, and only failed checks show it.</summary>
    public const string TurnedOff = "turned-off";

    public static IReadOnlyList<string> OfNodes { get; } =
    [
        Registered, Removed, DrainStarted, "drain-updated", DrainCompleted, DrainCanceled, NodeEligibility.Eligible,
        NodeEligibility.Ineligible, NodeStatus.Initializing, NodeStatus.Ready, NodeStatus.Down, NodeStatus.Disconnected, DriverFailed,
        DriverRecovered, "updated",
    ];

    /// <summary>For the removal of a node, whether its last drain was complete and it has not been eligible since.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Drained { get; init; }

    /// <summary>For drain-completed, what has ended the drain: itself, deadline or force.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? EndedBy { get; init; }

    /// <summary>For a drain that its deadline has ended, the deadline as it was requested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Deadline { get; init; }

    /// <summary>Gets, for a removal, whether the service had ended the busy machine before its last drain could move the work.</summary>
    internal bool IsDrainTooLate { get; init; }

    /// <summary>Gets whether this is the removal of a dead node of clutter, or the end of a drain that only clutter has held up.</summary>
    internal bool IsDueToClutter { get; init; }

    /// <summary>Gets whether a deadline or force has ended a drain, and that counts against the service.</summary>
    internal bool IsForced => EndedBy is DrainEnder.Deadline or DrainEnder.Force && !IsDueToClutter;

    /// <summary>Gets whether the node was lost while it drained.</summary>
    internal bool IsLossInDrain { get; private init; }

    /// <summary>Gets whether the cluster loses the allocations of the node with this change.</summary>
    internal bool IsLoss => Change is NodeStatus.Down or NodeStatus.Disconnected or Removed;

    public static HistoryChange Of(WriteRecord write, RowEdit<Node> edit, string name)
    {
        var (node, drain) = ((edit.After ?? edit.Before)!, edit.Before?.DrainStrategy);
        var change =
            new HistoryChange(edit.Index == 0 ? write.Index : edit.Index, write.Time, "node", node.ID, node.Name, name, write.Request);
        if (name is not DrainCompleted)
        {
            return change with { IsLossInDrain = change.IsLoss && drain is not null };
        }

        if (node.Events is not [.., var last] || !NodeEvents.IsDeadlineReached(last))
        {
            return change with { EndedBy = DrainEnder.Itself };
        }

        return drain!.Deadline switch
        {
            < 0 => change with { EndedBy = DrainEnder.Force },
            0 => change with { EndedBy = DrainEnder.Deadline },
            > 0 => change with { EndedBy = DrainEnder.Deadline, Deadline = GoDuration.Format(drain.Deadline) },
        };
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

    /// <summary>Describes what no write has caused.</summary>
    public static HistoryChange Of(Node node, string name, ulong index, DateTimeOffset time) =>
        new(index, time, "node", node.ID, node.Name, name, Request: null);

    /// <summary>Names what one write has done to a node.</summary>
    public static IEnumerable<string> NamesOf(RowEdit<Node> edit, bool hasDriverFailed)
    {
        if (edit.After is not { } after)
        {
            return [Removed];
        }

        var failure = hasDriverFailed ? DriverFailed : null;
        if (edit.Before is not { } before)
        {
            return new[] { Registered, after.DrainStrategy is null ? null : DrainStarted, failure }.OfType<string>();
        }

        string?[] names =
        [
            DrainChange(before, after),
            before.SchedulingEligibility == after.SchedulingEligibility ? null : after.SchedulingEligibility,
            before.Status == after.Status ? null : after.Status,
            failure,
            BrokenDrivers.RecoveredIn(edit).Any() ? DriverRecovered : null,
        ];
        return names.All(name => name is null) && !IsBookkeeping(before, after) ? ["updated"] : names.OfType<string>();
    }

    /// <summary>Describes the change and its cause in one line.</summary>
    public string Describe()
    {
        var detail = EndedBy switch
        {
            DrainEnder.Deadline => $", by its deadline{(Deadline is null ? "" : $" of {Deadline}")}",
            DrainEnder.Force => ", by force",
            _ => IsLossInDrain ? ", during its drain" : "",
        };
        var sequence = Request?.Sequence is { } number ? $"request {number}: " : "";
        var cause = Request is null ? "" : $", by {sequence}{Request.Method} {Request.Path}";
        return $"{Moment(Index, Time)}: {Kind} {Name}: {Change}{detail}{cause}";
    }

    public static string Moment(ulong index, DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"index {index}, {time:HH:mm:ss.fff}");

    // Each report of a client about its allocations changes these two indexes of its node. The history leaves that out.
    private static bool IsBookkeeping(Node before, Node after) =>
        after == before with { ModifyIndex = after.ModifyIndex, LastAllocUpdateIndex = after.LastAllocUpdateIndex };

    private static string? DrainChange(Node before, Node after) => (before.DrainStrategy, after.DrainStrategy) switch
    {
        (null, not null) => DrainStarted,
        (not null, null) => after.LastDrain?.Status == DrainStatus.Canceled ? DrainCanceled : DrainCompleted,
        var (one, other) => one == other ? null : "drain-updated",
    };
}

/// <summary>The values of <see cref="HistoryChange.EndedBy"/>.</summary>
internal static class DrainEnder
{
    public const string Itself = "itself";
    public const string Deadline = "deadline";
    public const string Force = "force";
}
