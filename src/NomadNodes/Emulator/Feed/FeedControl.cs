using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator;

/// <summary>
/// GET /_emulator/feed: the cluster and its changes as JSON lines, for the dashboard and other programs that show a cluster.
/// </summary>
internal static class FeedControl
{
    // Changes are collected for this time. Nothing runs while no feed is open.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private static readonly JsonSerializerOptions Options = new(ControlJson.Options)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private static readonly EndpointDoc Doc = ControlDocs.Call(
        "Follow the cluster",
        "JSON lines: first the whole cluster, then the changes, collected for 100 ms. Members that have not changed are left out. "
            + "The response goes on until the client closes it.",
        null,
        ControlDocs.Response("The lines.", new Example(
            """{"Index": 22, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00"}, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "NodePool": "prod-eng", "Datacenter": "dc1", "NodeClass": "", "State": "draining", "Silent": false, "Allocs": 2, "Load": 0.25}]}""",
            typeof(FeedLine))));

    public static void MapFeed(
        this IEndpointRouteBuilder control,
        ClusterServices cluster,
        ClockDriver clock,
        Traffic traffic,
        IClusterDirectory clusters,
        RequestCounters counters) =>
        control.MapGet("/feed", context => SendAsync(context, cluster, new ClusterFeed(cluster, clock, traffic, clusters, counters)))
            .Describe(() => Doc);

    private static async Task SendAsync(HttpContext context, ClusterServices cluster, ClusterFeed feed)
    {
        var lines = LineStream.Begin(context);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, cluster.Ending);
        using var timer = new PeriodicTimer(Interval);
        try
        {
            do
            {
                foreach (var line in feed.ReadChanges())
                {
                    byte[] text = [.. JsonSerializer.SerializeToUtf8Bytes(line, Options), (byte)'\n'];
                    if (!await lines.WriteAsync(text))
                    {
                        return;
                    }
                }
            }
            while (await timer.WaitForNextTickAsync(ending.Token));
        }
        catch (OperationCanceledException)
        {
            // The client has gone, or the server stops.
        }
    }
}
