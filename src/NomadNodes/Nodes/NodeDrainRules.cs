using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The effects of starting, changing, cancelling and completing a drain on a node.</summary>
internal static class NodeDrainRules
{
    /// <summary>
    /// Applies a drain request. Nomad: a request with a DrainSpec starts a drain or changes its settings. A request without one cancels the
    /// drain and can make the node eligible.
    /// </summary>
    /// <param name="node">The stored node.</param>
    /// <param name="request">The request.</param>
    /// <param name="index">The index of the write.</param>
    /// <param name="now">The time of the write.</param>
    public static Node Apply(Node node, DrainChange request, ulong index, Timestamp now)
    {
        var changed = node with
        {
            DrainStrategy = request.Spec is null ? null : Strategy(node.DrainStrategy, request.Spec, now),
            LastDrain = Record(node, request, now),
            SchedulingEligibility = Eligibility(node, request),
            StatusUpdatedAt = now.UnixSeconds,
            ModifyIndex = index,
        };
        return EventOf(node, request, index, now) is { } added ? changed with { Events = NodeEvents.Append(node.Events, added) } : changed;
    }

    /// <summary>
    /// Completes a drain. Nomad: the node stays ineligible, and the Meta and AccessorID of its LastDrain do not change. If a deadline
    /// passes after its drain was completed or cancelled, the event is still added, and LastDrain does not change.
    /// </summary>
    public static Node Complete(Node node, bool deadlineReached, ulong index, Timestamp now) => node with
    {
        DrainStrategy = null,
        LastDrain = node is { DrainStrategy: null } or { LastDrain: null }
            ? node.LastDrain
            : node.LastDrain with { Status = DrainStatus.Complete, UpdatedAt = now.WholeSecond() },
        StatusUpdatedAt = now.UnixSeconds,
        ModifyIndex = index,
        Events = NodeEvents.Append(node.Events, NodeEvents.DrainComplete(now, index, deadlineReached)),
    };

    private static DrainStrategy Strategy(DrainStrategy? old, DrainSpec spec, Timestamp now) => new()
    {
        Deadline = spec.Deadline,
        IgnoreSystemJobs = spec.IgnoreSystemJobs,
        ForceDeadline = spec.Deadline > 0 ? now.AddNanoseconds(spec.Deadline) : default,
        StartedAt = old?.StartedAt ?? now,
    };

    private static DrainMetadata? Record(Node node, DrainChange request, Timestamp now)
    {
        if (node.DrainStrategy is null && request.Spec is null)
        {
            return node.LastDrain;
        }

        var at = now.WholeSecond();
        var old = node.DrainStrategy is null ? null : node.LastDrain;
        return new DrainMetadata
        {
            StartedAt = old?.StartedAt ?? at,
            UpdatedAt = at,
            Status = request.Spec is null ? DrainStatus.Canceled : DrainStatus.Draining,
            AccessorID = old is not null && request.AccessorId.Length == 0 ? old.AccessorID : request.AccessorId,
            Meta = old is not null && request.Meta is null or { Count: 0 } ? old.Meta : request.Meta,
        };
    }

    private static string Eligibility(Node node, DrainChange request)
    {
        if (request.Spec is not null)
        {
            return NodeEligibility.Ineligible;
        }

        return request.MarkEligible ? NodeEligibility.Eligible : node.SchedulingEligibility;
    }

    private static NodeEvent? EventOf(Node node, DrainChange request, ulong index, Timestamp now) =>
        (node.DrainStrategy, request.Spec) switch
        {
            (null, null) => null,
            (null, _) => NodeEvents.DrainSet(now, index),
            (_, null) => NodeEvents.DrainDisabled(now, index),
            _ => NodeEvents.DrainUpdated(now, index),
        };
}
