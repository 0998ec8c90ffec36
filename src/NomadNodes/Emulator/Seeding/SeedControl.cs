using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>GET /_emulator/seeds: the seeds that a reset can choose.</summary>
internal static class SeedControl
{
    private static readonly EndpointDoc Doc = ControlDocs.Call(
        "List the seeds",
        "The names that a reset and a new cluster accept. Default is the seed of a reset that names none.",
        null,
        ControlDocs.Response("The names.", """{"Seeds": ["demo", "empty"], "Default": "demo"}"""));

    public static void MapSeeds(this IEndpointRouteBuilder control, ClusterServices cluster) =>
        control.MapGet(
            "/seeds",
            context => ControlJson.WriteAsync(
                context,
                new { Seeds = cluster.Emulator.Resets.SeedNames, Default = cluster.Emulator.Resets.DefaultSeed })).Describe(() => Doc);
}
