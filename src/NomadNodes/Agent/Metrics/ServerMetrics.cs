using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>
/// The metrics of the cluster that the leader reports. The last ones, for nodes, blocked queries and tables, do not exist in Nomad.
/// </summary>
internal static class ServerMetrics
{
    private static readonly string[] Statuses = [NodeStatus.Initializing, NodeStatus.Ready, NodeStatus.Down, NodeStatus.Disconnected];

    /// <param name="state">The state of the cluster.</param>
    /// <param name="waiting">The number of blocked queries.</param>
    public static IEnumerable<Metric> Of(Snapshot state, int waiting)
    {
        var nodes = CountNodes(state);
        return
        [
            new("nomad.raft.appliedIndex", state.Index),
            new("nomad.raft.lastIndex", state.Index),
            new("nomad.raft.peers", 1),
            new("nomad.nomad.autopilot.healthy", 1),
            new("nomad.nomad.autopilot.failure_tolerance", 0),
            new("nomad.nomad.heartbeat.active", nodes.Where(one => one.Key != NodeStatus.Down).Sum(one => one.Value)),
            new("nomad.nomad.plan.queue_depth", 0),
            .. Broker(state),
            new("nomad.nomad.blocking_queries", waiting),
            .. nodes.Select(one => new Metric("nomad.nomad.nodes", one.Value, [new("status", one.Key)])),
            new("nomad.nomad.node_pools.total", state.NodePools.Count),
            new("nomad.nomad.allocs.total", state.Allocs.Count),
            new("nomad.nomad.evals.total", state.Evals.Count),
        ];
    }

    /// <summary>Nomad: a paused broker has no evaluations.</summary>
    private static IEnumerable<Metric> Broker(Snapshot state)
    {
        var (ready, waiting, blocked, escaped) = (0, 0, 0, 0);
        foreach (var eval in state.Scheduling.PauseEvalBroker ? [] : state.Evals.Rows.Records())
        {
            if (eval.Status == EvalStatus.Blocked)
            {
                blocked++;
            }

            if (eval is { Status: EvalStatus.Blocked, EscapedComputedClass: true })
            {
                escaped++;
            }

            if (eval.Status != EvalStatus.Pending)
            {
                continue;
            }

            if (eval.DelayedUntil is null)
            {
                ready++;
            }
            else
            {
                waiting++;
            }
        }

        return
        [
            new("nomad.nomad.blocked_evals.total_blocked", blocked),
            new("nomad.nomad.blocked_evals.total_escaped", escaped),
            new("nomad.nomad.blocked_evals.total_quota_limit", 0),
            new("nomad.nomad.broker.total_cancelable", 0),
            new("nomad.nomad.broker.total_pending", 0),
            new("nomad.nomad.broker.total_ready", ready),
            new("nomad.nomad.broker.total_unacked", 0),
            new("nomad.nomad.broker.total_waiting", waiting),
        ];
    }

    private static Dictionary<string, int> CountNodes(Snapshot state)
    {
        var counts = Statuses.ToDictionary(status => status, _ => 0);
        foreach (var node in state.Nodes.Rows.Records())
        {
            if (counts.TryGetValue(node.Status, out var count))
            {
                counts[node.Status] = count + 1;
            }
        }

        return counts;
    }
}
