using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Clusters;

/// <summary>The endpoints that manage the clusters of the server. Every cluster has them.</summary>
internal static class ClusterControlEndpoints
{
    public static void MapClusters(this RouteGroupBuilder control)
    {
        var clusters = control.MapGroup("/clusters");
        clusters.MapGet("", List).Describe(() => ClusterDocs.List);
        clusters.MapPost("/{name}", AddAsync).Describe(() => ClusterDocs.Add);
        clusters.MapDelete("/{name}", RemoveAsync).Describe(() => ClusterDocs.Remove);
    }

    private static ControlResult<ClusterList> List(HttpRequest http, IClusterDirectory clusters) =>
        new ClusterList(clusters.Names.Select(name => ViewOf(name, http, clusters)));

    private static async Task<ControlResult<ClusterView>> AddAsync(
        HostLabel label, ControlBody body, HttpRequest http, IClusterDirectory clusters, ResetSeeds seeds)
    {
        var request = ControlBody.ParseObject(body.Bytes, body.Errors, ClusterRequest.Rules);
        if (request?.Seed is { } seed)
        {
            seeds.ReadSeed(seed, body.Errors);
        }

        if (request is null || body.Errors.Count > 0)
        {
            return new ControlError(body.Errors);
        }

        try
        {
            var added = await clusters.AddAsync(label.Value, request.ToOptions(), HostOf(http));
            return added.ToResult(_ => ViewOf(label.Value, http, clusters));
        }
        catch (SettingsException invalid)
        {
            // The file of the server's seed has changed since the start.
            return new ControlError(invalid.Faults);
        }
    }

    private static async Task<ControlResult<RemovedCluster>> RemoveAsync(HostLabel label, ClusterName own, IClusterDirectory clusters) =>
        await clusters.RemoveAsync(label.Value, own) is { } error ? error : new RemovedCluster(label.Value);

    private static ClusterView ViewOf(string name, HttpRequest request, IClusterDirectory clusters)
    {
        var byName = clusters.AddressOf(name);
        // A container can publish the server's port under another number. A request to a cluster's own port says nothing about that.
        if (request.HttpContext.Connection.LocalPort == byName.Port && PortOf(request) is > 0 and <= IPEndPoint.MaxPort and var published)
        {
            byName = new UriBuilder(byName) { Port = published }.Uri;
        }

        return new ClusterView(name, byName.Authority, (clusters.PortAddressOf(name) ?? byName).ToString().TrimEnd('/'));
    }

    // A client leaves the default port of the scheme out of the header Host.
    private static int? PortOf(HttpRequest request) => request.Host.HasValue ? request.Host.Port ?? (request.IsHttps ? 443 : 80) : null;

    // The host name of a cluster, NAME.localhost, refers to this machine, so localhost replaces it.
    private static string HostOf(HttpRequest request) =>
        request.Host.Host is { Length: > 0 } host && !host.EndsWith(IClusterDirectory.HostSuffix, StringComparison.OrdinalIgnoreCase)
            ? host
            : "localhost";
}

internal sealed record ClusterList(IEnumerable<ClusterView> Clusters);

/// <summary>A cluster as the responses show it.</summary>
/// <param name="Name">The name.</param>
/// <param name="Host">The Host header that selects the cluster at the server's own address.</param>
/// <param name="Address">The address for clients: the cluster's separate port, or the host name at the server's port.</param>
internal sealed record ClusterView(string Name, string Host, string Address);

internal sealed record RemovedCluster(string Name);
