using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The endpoint for the metrics of an agent. See https://developer.hashicorp.com/nomad/api-docs/metrics.</summary>
internal static class MetricsEndpoints
{
    public static readonly ApiError NoPrometheus = new(415, "Prometheus is not enabled");

    public static void MapMetrics(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Metrics");
        group.MapGet("/metrics", Read).Describe(() => MetricsDocs.Read);
    }

    private static Response Read(PlainRequest request, MetricReader metrics, RequestCounters counters, NodeClientFinder finder)
    {
        MetricSnapshot ReadAll() => request.Receiver(finder) is { } node ? metrics.ReadOfClient(node) : metrics.Read(counters.Requests);

        if (request.Query.Get("format") != "prometheus")
        {
            return Response.Json(WireBytes.Of(ReadAll(), MetricsForm.Write));
        }

        return metrics.HasPrometheus
            ? Response.Custom(context =>
                ResponseWriter.WriteAsync(
                    context,
                    PrometheusText.ContentType,
                    PrometheusText.Of(ReadAll(), ProcessMetrics.OfPrometheus())))
            : NoPrometheus;
    }
}
