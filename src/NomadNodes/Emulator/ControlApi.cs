using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator;

/// <summary>Maps the control API under /_emulator, which tests use and which a real server does not have.</summary>
internal static class ControlApi
{
    public const string Prefix = "/_emulator";

    public static void MapControl(
        this IEndpointRouteBuilder app,
        ClusterServices cluster,
        ClockDriver clock,
        Traffic traffic,
        IClusterDirectory clusters,
        RequestCounters counters)
    {
        var control = app.MapGroup(Prefix).WithTags("Control").WithMetadata(new ControlEndpoint());
        control.MapStatus(cluster, clock, counters);
        control.MapReset(cluster);
        control.MapState(cluster);
        control.MapSnapshots(cluster);
        control.MapAgents(cluster, clock);
        control.MapFleet(cluster);
        control.MapClock(cluster, clock);
        control.MapClients(cluster);
        control.MapPlacements(cluster);
        control.MapFaults(traffic.Faults);
        control.MapRequests(traffic.Journal);
        control.MapWatchers(cluster, traffic.Journal);
        control.MapClusters(clusters, cluster);
        control.MapFeed(cluster, clock, traffic, clusters, counters);
        control.MapRehearsals(cluster, clock, clusters);
        control.MapSeeds(cluster);
        control.MapSchema();
        control.MapDocumentation();
    }
}

/// <summary>Marks the endpoints that <see cref="ControlGuard"/> protects.</summary>
internal sealed class ControlEndpoint;
