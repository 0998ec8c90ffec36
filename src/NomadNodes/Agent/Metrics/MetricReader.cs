using System.Diagnostics;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Reads the metrics of this process and its cluster. Each read looks at every node, evaluation and job once.</summary>
internal sealed class MetricReader(
    StateStore store,
    BlockingQuery blocking,
    BlockedReaders readers,
    [ClusterTime] TimeProvider clock,
    NodeLoad load,
    ServerSettings settings)
{
    private readonly long _start = Stopwatch.GetTimestamp();

    /// <summary>Gets whether metrics are available in Prometheus' format. Nomad: the setting is prometheus_metrics.</summary>
    public bool HasPrometheus => settings.Telemetry.PrometheusMetrics;

    /// <summary>Reads the metrics.</summary>
    /// <param name="requests">The number of requests.</param>
    public MetricSnapshot Read(long requests)
    {
        var state = store.Current;
        return new(clock.GetUtcNow(), Stopwatch.GetElapsedTime(_start), Sorted(Gauges(state)), Sorted(Counters(requests)))
        {
            Samples = store.CommitTimes.Summary is { Count: > 0 } commits ? [("nomad.raft.fsm.apply", commits)] : [],
        };
    }

    /// <summary>Reads the metrics of an agent that is only a client.</summary>
    public MetricSnapshot ReadOfClient(Node node)
    {
        var allocs = store.Current.AllocsOnNode(UuidKey.Of(node.ID));
        Metric[] gauges =
        [
            .. ProcessMetrics.Gauges().Select(gauge => gauge with { Labels = [new(Metric.Host, node.Name)] }),
            .. NodeMetrics.OfClient(node, allocs, settings.Telemetry.PublishNodeMetrics ? HostFigures.Of(node, load) : null),
            .. settings.Telemetry.PublishAllocationMetrics ? AllocationMetrics.Of(allocs, load) : [],
        ];
        return new(clock.GetUtcNow(), Stopwatch.GetElapsedTime(_start), Sorted(gauges), Counters: []);
    }

    private static List<Metric> Sorted(IEnumerable<Metric> metrics) => [.. metrics.OrderBy(metric => metric.Name, StringComparer.Ordinal)];

    private IEnumerable<Metric> Gauges(Snapshot state) =>
    [
        .. ProcessMetrics.Gauges(),
        .. ServerMetrics.Of(state, readers.Count),
        .. BlockedResourceMetrics.Of(state),
        .. JobMetrics.Of(state),
        .. settings.Telemetry.PublishNodeMetrics ? NodeMetrics.Of(state, load) : [],
        .. settings.Telemetry.PublishAllocationMetrics ? AllocationMetrics.Of(state.Allocs.Rows.Records(), load) : [],
    ];

    private IEnumerable<Metric> Counters(long requests) =>
    [
        new("nomad.nomad.rpc.request", requests),
        new("nomad.nomad.rpc.query", blocking.Runs),
        new("nomad.raft.apply", store.Commits),
    ];
}
