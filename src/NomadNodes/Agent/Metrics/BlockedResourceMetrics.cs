using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The CPU and memory for which blocked evaluations wait. Autoscalers add nodes by these metrics.</summary>
internal static class BlockedResourceMetrics
{
    private const string Prefix = "nomad.nomad.blocked_evals.";

    /// <summary>Nomad: a paused broker has no evaluations.</summary>
    public static IEnumerable<Metric> Of(Snapshot state)
    {
        var byJob = new Dictionary<(string Job, string Namespace), Demand>();
        var byPlace = new Dictionary<(string Datacenter, string Class, string Pool), Demand>();
        foreach (var eval in state.Scheduling.PauseEvalBroker ? [] : state.Evals.Rows.Records())
        {
            if (eval is not { Status: EvalStatus.Blocked, FailedTGAllocs: { Count: > 0 } failures })
            {
                continue;
            }

            var demand = DemandOf(failures.Values, isOfOneNode: eval.NodeID.Length > 0);
            byJob[(eval.JobID, eval.Namespace)] = demand.Add(byJob.GetValueOrDefault((eval.JobID, eval.Namespace)));
            foreach (var place in PlacesOf(failures.Values))
            {
                byPlace[place] = demand.Add(byPlace.GetValueOrDefault(place));
            }
        }

        return
        [
            .. byJob.SelectMany(one => one.Value.ToMetrics("job.", [new("job", one.Key.Job), new("namespace", one.Key.Namespace)])),
            .. byPlace.SelectMany(one => one.Value.ToMetrics(
                "", [new("datacenter", one.Key.Datacenter), new("node_class", one.Key.Class), new("node_pool", one.Key.Pool)])),
        ];
    }

    /// <param name="isOfOneNode">Whether the job runs on every node. Nomad: only its first full node counts.</param>
    private static Demand DemandOf(IEnumerable<AllocMetric> failures, bool isOfOneNode)
    {
        var demand = default(Demand);
        foreach (var failure in failures)
        {
            var shares = isOfOneNode ? Math.Max(failure.CoalescedFailures, 0) + 1.0 : 1;
            foreach (var task in failure.ResourcesExhausted?.Values ?? [])
            {
                demand = demand.Add(new(task.CPU / shares, task.MemoryMB / shares));
            }
        }

        return demand;
    }

    /// <summary>Nomad: the whole demand of an evaluation counts for each pair of its datacenters and its exhausted classes.</summary>
    private static IEnumerable<(string Datacenter, string Class, string Pool)> PlacesOf(IEnumerable<AllocMetric> failures) =>
        from datacenter in failures.SelectMany(failure => failure.NodesAvailable?.Keys ?? []).Distinct()
        from nodeClass in failures.SelectMany(failure => (failure.ClassExhausted?.Keys ?? []).DefaultIfEmpty("")).Distinct()
        select (datacenter, nodeClass, failures.First().NodePool);

    private readonly record struct Demand(double Cpu, double MemoryMB)
    {
        public Demand Add(Demand other) => new(Cpu + other.Cpu, MemoryMB + other.MemoryMB);

        public Metric[] ToMetrics(string infix, MetricLabel[] labels) =>
            [new($"{Prefix}{infix}cpu", Cpu, labels), new($"{Prefix}{infix}memory", MemoryMB, labels)];
    }
}
