using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Objects that dashboards list and this server never has: volumes and plugins.</summary>
internal static class EmptyListEndpoints
{
    // Nomad: the index of a table without writes is 0, but some lists return 1.
    private const ulong Untouched = 0;
    private const ulong AtLeastOne = 1;

    public static void MapEmptyLists(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Empty");
        group.MapGet("/volumes", (ReadRequest request) => ListByType(request, VolumesOf)).Describe(() => EmptyDocs.Volumes);
        group.MapGet(
                "/plugins",
                (ReadRequest request, StateStore store) =>
                    ListByType(request, type => type == "csi" ? (store.Current.PluginsIndex, EmptyListPermissions.Plugins) : null))
            .Describe(() => EmptyDocs.Plugins);
        group.MapGet(
                "/volume/csi/{id}",
                (ReadRequest request) => Find(request, EmptyListPermissions.CsiVolume, Untouched, EmptyErrors.VolumeNotFound))
            .Describe(() => EmptyDocs.Volume);
        group.MapGet(
                "/plugin/csi/{id}",
                (ReadRequest request, StateStore store) =>
                    Find(request, EmptyListPermissions.Plugin, store.Current.PluginsIndex, EmptyErrors.PluginNotFound))
            .Describe(() => EmptyDocs.Plugin);
        group.MapGet("/volumes/snapshot", Response (PlainRequest _) => EmptyErrors.NoSuchPlugin).Describe(() => EmptyDocs.Snapshots);
        group.MapGet("/volumes/external", ListExternal).Describe(() => EmptyDocs.External);
        group.MapGet("/volumes/claims", (ReadRequest request) => List(request, EmptyListPermissions.HostVolume, AtLeastOne))
            .Describe(() => EmptyDocs.Claims);
        group.MapGet("/volume/host/{id}", FindHostVolume).Describe(() => EmptyDocs.HostVolume);
    }

    private static Response ListExternal(ReadRequest request) =>
        Authorize(request, EmptyListPermissions.CsiVolumes) ?? EmptyErrors.NoSuchPlugin;

    private static Response FindHostVolume(string id, ReadRequest request) => id.Length == 0
        ? ClientErrors.ResourceNotFound
        : Find(request, EmptyListPermissions.HostVolume, AtLeastOne, EmptyErrors.VolumeNotFound);

    private static (ulong Index, Func<Permissions, string, bool> Allows)? VolumesOf(string type) => type switch
    {
        "csi" => (Untouched, EmptyListPermissions.CsiVolumes),
        "host" => (AtLeastOne, EmptyListPermissions.HostVolumes),
        _ => null,
    };

    /// <summary>
    /// Nomad: without a type, the list is always empty. The token is then not checked, and the response has no headers about the state.
    /// </summary>
    private static Response ListByType(ReadRequest request, Func<string, (ulong Index, Func<Permissions, string, bool> Allows)?> kindOf)
    {
        var type = request.Query.Get("type");
        if (type.Length == 0)
        {
            return Response.Json("[]"u8.ToArray());
        }

        return kindOf(type) is { } kind ? List(request, kind.Allows, kind.Index) : ClientErrors.ResourceNotFound;
    }

    private static Response List(ReadRequest request, Func<Permissions, string, bool> allows, ulong index) =>
        Authorize(request, allows) is { } error ? error : Response.Read(index, "[]"u8.ToArray());

    private static Response Find(ReadRequest request, Func<Permissions, string, bool> allows, ulong index, ApiError missing) =>
        Authorize(request, allows) is { } error ? error : Response.Find(index, null, missing);

    private static ApiError? Authorize(ReadRequest request, Func<Permissions, string, bool> allows) =>
        !request.Authenticate(out var caller, out var error) ? error
            : allows(caller.Permissions, request.Namespace) ? null : AclErrors.PermissionDenied;
}
