using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoint for metrics.</summary>
internal static class MetricsDocs
{
    public static readonly EndpointDoc Read = new("Read the server's metrics")
    {
        AcceptsAnyToken = true,
        Description = "The values are those of this process: requests, query runs, blocked queries, commits, nodes by status, and jobs "
            + "with their groups. With Telemetry:PublishNodeMetrics and Telemetry:PublishAllocationMetrics, the metrics of all nodes and "
            + "tasks are included. Counters are totals since the start, and only commits have samples. At the address of a node, the "
            + "metrics are those of its client.",
        Parameters =
        [
            ParameterDoc.Text(
                "format",
                "prometheus selects Prometheus' text format, which requires Telemetry:PrometheusMetrics. "
                    + "With any other value, the response is JSON.",
                "json"),
        ],
        Responses =
        [
            new ResponseDoc(
                200, "The metrics.", ResponseDoc.Json,
                """{"Counters": [{"Count": 12, "Labels": {"host": "vm"}, "Max": 1.0, "Mean": 1.0, "Min": 1.0, "Name": "nomad.nomad.rpc.request", "Rate": 0.0, "Stddev": 0.0, "Sum": 12.0}], "Gauges": [{"Labels": {"host": "vm", "status": "ready"}, "Name": "nomad.nomad.nodes", "Value": 3.0}], "Points": [], "PrecisionGauges": [], "Samples": [], "Timestamp": "2026-01-01 00:00:00 +0000 UTC"}"""),
            CommonDocs.Error("The Prometheus format is disabled", MetricsEndpoints.NoPrometheus),
        ],
    };
}
