using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Simulates the heartbeats of all nodes. Regular heartbeats change nothing, so they are not simulated. Events occur only for silent nodes,
/// and for nodes that have missed a heartbeat or were purged and whose agents send heartbeats. In manual mode, no events occur.
/// </summary>
internal sealed class Heartbeats(NodeAgents agents, NodeAgentStates states, SimulationSettings settings) : ISimulationComponent
{
    /// <summary>Nomad: a new leader does not know the last heartbeats, and gives every node this time for its next one.</summary>
    private static readonly TimeSpan FailoverTtl = TimeSpan.FromMinutes(5);

    private readonly HashSet<UuidKey> _changed = [];
    private readonly Dictionary<UuidKey, HeartbeatPlan> _plans = [];
    private readonly KeyedPriorityQueue<UuidKey, DateTimeOffset> _due = new();
    private DateTimeOffset? _electedAt;

    public string Name => "heartbeats";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) => _changed.UnionWith(changes.IdsIn(StateTable.Nodes));

    public void OnReplaced(Snapshot snapshot)
    {
        _changed.ClearAndShrink();
        _plans.Clear();
        _due.Clear();
        _electedAt = null;
        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            if (row.Record.LastMissedHeartbeatIndex > 0)
            {
                _changed.Add(key);
            }
        }
    }

    public void OnAgentChanged(UuidKey node) => _changed.Add(node);

    public void OnLeaderElected(DateTimeOffset now) => _electedAt = now;

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        if (context.Mode is SimulationMode.Auto)
        {
            foreach (var id in _changed)
            {
                Check(id, context);
            }
        }

        _changed.ClearAndShrink();
        ExtendAfterElection();
        if (!_due.TryPeek(context.Now, out var due))
        {
            return StepResult.Until(_due.Next);
        }

        var plan = _plans[due];
        await (plan.IsReturn ? agents.ReturnAsync(due) : agents.ExpireAsync(due, plan.Agent));
        // The commit causes another step if there are more events.
        Forget(due);
        return StepResult.ActedOn("node", due);
    }

    private void ExtendAfterElection()
    {
        if (_electedAt is not { } elected)
        {
            return;
        }

        _electedAt = null;
        foreach (var (id, _) in _plans.Where(plan => !plan.Value.IsReturn).OrderBy(plan => plan.Key))
        {
            _due.Set(id, DueTime.After(elected, FailoverTtl));
        }
    }

    private void Check(UuidKey id, SimulationContext context)
    {
        var plan = context.Snapshot.Nodes.Find(id) is { } row
            ? HeartbeatPlan.For(row.Record, states.Of(id))
            : HeartbeatPlan.ForPurged(states.Of(id));
        if (plan is null)
        {
            Forget(id);
        }
        else if (!_plans.TryGetValue(id, out var known) || known != plan)
        {
            _plans[id] = plan;
            _due.Set(id, plan.DueAt(context.Now, TtlOf(id, plan, context), settings.HeartbeatGrace));
        }
    }

    // Nomad: the time between heartbeats depends on the number of nodes, so that their rate is limited. A random time of up to the same
    // length is added, so that they are distributed.
    private TimeSpan TtlOf(UuidKey id, HeartbeatPlan plan, SimulationContext context)
    {
        var shortest = Math.Max(settings.MinHeartbeatTtl.TotalSeconds, context.Snapshot.Nodes.Count / settings.MaxHeartbeatsPerSecond);
        return TimeSpan.FromSeconds(shortest * (1 + context.SeededRandom.Fraction(id, plan.From.UtcTicks)));
    }

    private void Forget(UuidKey id)
    {
        _plans.Remove(id);
        _due.Remove(id);
    }
}

/// <summary>The next event that the heartbeats of a node cause.</summary>
/// <param name="Agent">The state of the agent for which the plan was created.</param>
/// <param name="IsReturn">True if a heartbeat brings the node back, and false if the next heartbeat will be missed.</param>
/// <param name="From">The time from which the delay is counted.</param>
internal sealed record HeartbeatPlan(NodeAgentState Agent, bool IsReturn, DateTimeOffset From)
{
    private static readonly TimeSpan RejoinDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Returns null if heartbeats cause no event. This is the case if the agent sends heartbeats and the node is ready or has another
    /// reported status, and if the node is down and no heartbeat is due.
    /// </summary>
    public static HeartbeatPlan? For(Node node, NodeAgentState agent)
    {
        if (!agent.Silent)
        {
            return NodeStatusRules.HeartbeatsWithoutEffectSince(node, agent) is { } at ? new HeartbeatPlan(agent, true, at) : null;
        }

        if (!NodeStatusRules.IsHeartbeatDue(node))
        {
            return null;
        }

        // Nomad: after a node was disconnected, its next heartbeat is due again. Only the event shows each missed heartbeat.
        var missed = node.Status == NodeStatus.Ready
            ? null
            : node.Events?.LastOrDefault(NodeEvents.IsHeartbeatMissed)?.Timestamp.ToDateTimeOffset();
        return new HeartbeatPlan(agent, false, missed > agent.Since ? missed.Value : agent.Since ?? default);
    }

    /// <summary>Returns null unless the agent of a removed node will join again.</summary>
    public static HeartbeatPlan? ForPurged(NodeAgentState agent) =>
        agent is { Silent: false, Phase: AgentPhase.Purged purged } ? new HeartbeatPlan(agent, true, purged.At) : null;

    /// <param name="now">The current time.</param>
    /// <param name="ttl">The time until the agent sends its next heartbeat.</param>
    /// <param name="grace">The time by which the heartbeat can be late.</param>
    public DateTimeOffset DueAt(DateTimeOffset now, TimeSpan ttl, TimeSpan grace)
    {
        if (!IsReturn)
        {
            return DueTime.After(From, ttl + grace);
        }

        if (Agent.Phase is AgentPhase.Purged { NoticesAtOnce: true })
        {
            return From + RejoinDelay;
        }

        // An agent that was silent sends a heartbeat as soon as possible. Any other agent has lost one heartbeat and sends the next one
        // after the usual time. This time is counted from now, because the state can come from another time.
        return Agent.Since >= From && !Agent.IsLostAfterResuming ? now : now + ttl;
    }
}
