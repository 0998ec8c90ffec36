using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The effects of a reported status on a node. Nomad: this is the state machine of client heartbeats.</summary>
internal static class NodeStatusRules
{
    /// <summary>Returns the node after a status report, or null if nothing changes.</summary>
    /// <param name="node">The stored node.</param>
    /// <param name="reported">A value of <see cref="NodeStatus"/>.</param>
    /// <param name="index">The index of the write.</param>
    /// <param name="now">The time of the write.</param>
    public static Node? Apply(Node node, string reported, ulong index, Timestamp now)
    {
        if (node.Status == reported)
        {
            return null;
        }

        var status = node.Status == NodeStatus.Disconnected && reported == NodeStatus.Ready ? NodeStatus.Initializing : reported;
        var changed = node with
        {
            Status = status,
            StatusUpdatedAt = now.UnixSeconds,
            LastMissedHeartbeatIndex = MissedIndex(node, status, index),
            ModifyIndex = index,
        };
        return node.Status == NodeStatus.Down
            ? changed with { Events = NodeEvents.Append(changed.Events, NodeEvents.ReregisteredByHeartbeat(now, index)) }
            : changed;
    }

    /// <summary>
    /// Returns the node after a missed heartbeat, or null if no heartbeat was due. Nomad: the node is disconnected while one of its
    /// allocations can survive a disconnection, and otherwise down, whatever its status was. Each missed heartbeat adds an event.
    /// </summary>
    /// <param name="node">The stored node.</param>
    /// <param name="allocs">The allocations of the node.</param>
    /// <param name="index">The index of the write.</param>
    /// <param name="now">The time of the write.</param>
    public static Node? Expire(Node node, IEnumerable<Allocation> allocs, ulong index, Timestamp now)
    {
        if (!IsHeartbeatDue(node))
        {
            return null;
        }

        var status = node.Status != NodeStatus.Initializing && allocs.Any(alloc => CanSurviveDisconnection(alloc, now))
            ? NodeStatus.Disconnected
            : NodeStatus.Down;
        var changed = Apply(node, status, index, now) ?? node with { StatusUpdatedAt = now.UnixSeconds, ModifyIndex = index };
        return changed with { Events = NodeEvents.Append(changed.Events, NodeEvents.HeartbeatMissed(now, index)) };
    }

    /// <summary>
    /// Gets whether a heartbeat of the node is due. Nomad: heartbeats are due until one is missed and the node is down. After a node has
    /// reported that it goes down, one more heartbeat is due. None is due for a node that has been down since its registration.
    /// </summary>
    public static bool IsHeartbeatDue(Node node) =>
        node.Status != NodeStatus.Down || (node.LastMissedHeartbeatIndex > 0 && MissedHeartbeatAt(node) is null);

    /// <summary>
    /// Nomad: a node that starts or comes back is not ready while it has a live allocation and its client has not reported on any
    /// allocation since the node was last lost.
    /// </summary>
    public static bool MustStayInitializing(Node node, string reported, IEnumerable<Allocation> allocs) =>
        node.Status == NodeStatus.Initializing
        && reported == NodeStatus.Ready
        && node.LastAllocUpdateIndex <= node.LastMissedHeartbeatIndex
        && allocs.Any(alloc => !alloc.IsTerminal);

    /// <summary>
    /// Nomad: if a node that is down reports this status again, its jobs are evaluated each time, although the node is not written.
    /// </summary>
    public static bool IsDownAgain(Node node, string reported) => node.Status == NodeStatus.Down && reported == NodeStatus.Down;

    /// <summary>
    /// Gets whether a status change requires evaluations of jobs. Nomad: it does not if a node begins to initialize, unless the node was
    /// disconnected. It does not for the further missed heartbeats of a disconnected node either.
    /// </summary>
    public static bool RequiresEvaluations(Node before, Node after) =>
        before.Status == NodeStatus.Disconnected ? after.Status != NodeStatus.Disconnected : after.Status != NodeStatus.Initializing;

    private static bool CanSurviveDisconnection(Allocation alloc, Timestamp now)
    {
        // Nomad: a finished allocation counts, too.
        if (alloc.DesiredStatus != AllocDesiredStatus.Run || alloc.Group is not { } group)
        {
            return false;
        }

        var lostAfter = group.Disconnect?.LostAfter ?? group.MaxClientDisconnect ?? 0;
        if (lostAfter <= 0)
        {
            return false;
        }

        return alloc.UnknownSince is not { } since || since.AddNanoseconds(lostAfter) > now;
    }

    /// <summary>
    /// Gets the time since which an agent has sent heartbeats although its node is not ready. The reason can be a missed heartbeat, or
    /// heartbeats that came before the first report of the client. Returns null if there is no such reason, or if the node has the
    /// status that its agent reports.
    /// </summary>
    public static DateTimeOffset? HeartbeatsWithoutEffectSince(Node node, NodeAgentState agent)
    {
        if (node.Status == (agent.Phase is AgentPhase.Starting ? NodeStatus.Initializing : agent.ReportedStatus))
        {
            return null;
        }

        if (MissedHeartbeatAt(node) is { } missed)
        {
            return missed.ToDateTimeOffset();
        }

        return node.Status == NodeStatus.Initializing && agent.LastHeartbeat?.ToUnixTimeSeconds() >= node.StatusUpdatedAt
            ? agent.LastHeartbeat
            : null;
    }

    /// <summary>
    /// Gets the time of the missed heartbeat that made the node unavailable. Returns null if the node is ready or is unavailable for
    /// another reason.
    /// </summary>
    public static Timestamp? MissedHeartbeatAt(Node node)
    {
        if (node.Status == NodeStatus.Ready || node.LastMissedHeartbeatIndex == 0 || node.Events is not { } events)
        {
            return null;
        }
        // Older events do not matter, because the node has reported its status since then.
        for (var i = events.Count - 1; i >= 0 && events[i].CreateIndex >= node.LastMissedHeartbeatIndex; i--)
        {
            if (NodeEvents.IsHeartbeatMissed(events[i]))
            {
                return events[i].Timestamp;
            }
        }

        return null;
    }

    // Nomad: set when a responsive node goes down or disconnects, kept between those two and while initializing, cleared when ready.
    private static ulong MissedIndex(Node node, string status, ulong index)
    {
        if (status == NodeStatus.Ready)
        {
            return 0;
        }

        return IsUnresponsive(status) && !IsUnresponsive(node.Status) ? index : node.LastMissedHeartbeatIndex;
    }

    private static bool IsUnresponsive(string status) => status is NodeStatus.Down or NodeStatus.Disconnected;
}
