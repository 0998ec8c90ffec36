using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that describe the server and its health: GET /_emulator and /_emulator/health.</summary>
internal static class StatusControl
{
    public static void MapStatus(this IEndpointRouteBuilder control, ClusterServices cluster, ClockDriver clock, RequestCounters counters)
    {
        var startedAt = clock.Clock.GetUtcNow();
        control.MapGet(
                "/",
                context => ControlJson.WriteAsync(
                    context,
                    Describe(cluster.Store.Current, cluster.Emulator.Resets.Mode, clock, clock.Clock.GetUtcNow() - startedAt, counters)))
            .Describe(() => StatusControlDocs.Status);
        control.MapGet("/health", context => HealthAsync(context, cluster.Store))
            .Describe(() => StatusControlDocs.Health);
    }

    private static async Task HealthAsync(HttpContext context, StateStore store)
    {
        if (await store.FindWriteFailureAsync() is { } failure)
        {
            var body = new { Status = "failing", Errors = new[] { failure.Message } };
            await ControlJson.WriteAsync(context, body, StatusCodes.Status503ServiceUnavailable);
            return;
        }

        await ControlJson.WriteAsync(context, new { Status = "ok" });
    }

    private static object Describe(Snapshot state, ClusterMode mode, ClockDriver clock, TimeSpan uptime, RequestCounters counters) => new
    {
        Version = ProductVersion.Text,
        Edition = mode.Edition.ToString().ToLowerInvariant(),
        Simulation = mode.Simulation.ToString().ToLowerInvariant(),
        Acl = mode.Acl,
        state.Index,
        Counts = new { Nodes = state.Nodes.Count, NodePools = state.NodePools.Count },
        Clock = ClockControl.Describe(clock),
        Uptime = $"{uptime.TotalSeconds:0.0}s",
        Requests = new { Count = counters.Requests, Unknown = counters.Unknown.ToDictionary(entry => entry.Key, entry => entry.Value) },
        Links = new[]
        {
            "/v1/nodes", "/_emulator/health", "/_emulator/reset", "/_emulator/state",
            "/_emulator/nodes", "/_emulator/clock", "/_emulator/faults", "/_emulator/requests",
        },
    };
}

/// <summary>The API document of status and health.</summary>
internal static class StatusControlDocs
{
    public static readonly EndpointDoc Status = new("Show the server's version, mode and counts")
    {
        Parameters = [ControlDocs.Token],
        Responses =
        [
            ControlDocs.Response(
                "The server.",
                """{"Version": "0.1.0", "Edition": "enterprise", "Simulation": "auto", "Acl": false, "Index": 21, "Counts": {"Nodes": 12, "NodePools": 4}, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00"}, "Uptime": "4.0s", "Links": ["/v1/nodes"]}"""),
            ControlDocs.Rejected,
        ],
    };

    public static readonly EndpointDoc Health = new("Check that the server is ready")
    {
        Parameters = [ControlDocs.Token],
        Responses =
        [
            ControlDocs.Response("It is ready.", """{"Status": "ok"}"""),
            ControlDocs.Rejected,
            ControlDocs.Response(
                "Writes cannot be saved.",
                """{"Status": "failing", "Errors": ["The disk that holds '/data/nomadnodes.db' is full."]}""") with { Status = 503 },
        ],
    };
}
