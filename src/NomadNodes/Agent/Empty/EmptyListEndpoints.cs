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
        group.MapGet("/volumes", ListVolumesAsync).Describe(() => EmptyDocs.Volumes);
        group.MapGet("/plugins", ListPluginsAsync).Describe(() => EmptyDocs.Plugins);
        group.MapGet("/volume/csi/{id}", FindCsiVolumeAsync).Describe(() => EmptyDocs.Volume);
        group.MapGet("/plugin/csi/{id}", FindPluginAsync).Describe(() => EmptyDocs.Plugin);
        group.MapGet("/volumes/snapshot", ListOfPlugin).Describe(() => EmptyDocs.Snapshots);
        group.MapGet("/volumes/external", ListOfPlugin).Describe(() => EmptyDocs.External);
        group.MapGet("/volumes/claims", ListClaimsAsync).Describe(() => EmptyDocs.Claims);
        group.MapGet("/volume/host/{id}", FindHostVolumeAsync).Describe(() => EmptyDocs.HostVolume);
    }

    private static async Task<Response> ListVolumesAsync(ReadRequest request, BlockingQuery blocking) => request.Query.Get("type") switch
    {
        "csi" => await ListAsync(request, blocking, EmptyListPermissions.CsiVolumes, static () => Untouched),
        "host" => await ListAsync(request, blocking, EmptyListPermissions.HostVolumes, static () => AtLeastOne),
        _ => request.Query.Has("type") ? ClientErrors.ResourceNotFound : ListWithoutType(),
    };

    /// <summary>Nomad: the type is checked before the common parameters. For any type but csi, the response has no body.</summary>
    private static async Task<Response> ListPluginsAsync(UncheckedReadRequest request, BlockingQuery blocking, StateStore store)
    {
        if (request.Query.Get("type") != "csi")
        {
            return request.Query.Has("type") ? Response.Empty : ListWithoutType();
        }

        return request.ParameterError is { } error
            ? error
            : await ListAsync(request, blocking, EmptyListPermissions.Plugins, () => store.Current.PluginsIndex);
    }

    private static Task<Response> FindCsiVolumeAsync(ReadRequest request, BlockingQuery blocking) =>
        FindAsync(request, blocking, EmptyListPermissions.CsiVolume, static () => Untouched, EmptyErrors.VolumeNotFound);

    private static Task<Response> FindPluginAsync(ReadRequest request, BlockingQuery blocking, StateStore store) =>
        FindAsync(request, blocking, EmptyListPermissions.Plugin, () => store.Current.PluginsIndex, EmptyErrors.PluginNotFound);

    private static Response ListOfPlugin(ReadRequest request) =>
        Authorize(request, EmptyListPermissions.CsiVolumes) ?? EmptyErrors.NoSuchPlugin;

    private static Task<Response> ListClaimsAsync(ReadRequest request, BlockingQuery blocking) =>
        ListAsync(request, blocking, EmptyListPermissions.HostVolume, static () => AtLeastOne);

    private static async Task<Response> FindHostVolumeAsync(string id, ReadRequest request, BlockingQuery blocking) => id.Length == 0
        ? ClientErrors.ResourceNotFound
        : await FindAsync(request, blocking, EmptyListPermissions.HostVolume, static () => AtLeastOne, EmptyErrors.VolumeNotFound);

    /// <summary>
    /// Nomad: without a type, the list is always empty. The token is then not checked, and the response has no headers about the state.
    /// </summary>
    private static Response ListWithoutType() => Response.Json("[]"u8.ToArray());

    private static async Task<Response> ListAsync(
        ReadRequest request, BlockingQuery blocking, Func<Permissions, string, bool> allows, Func<ulong> readIndex) =>
        Authorize(request, allows) is { } error ? error : await EmptyList.ReadAsync(request, blocking, readIndex);

    private static async Task<Response> FindAsync(
        ReadRequest request, BlockingQuery blocking, Func<Permissions, string, bool> allows, Func<ulong> readIndex, ApiError missing)
    {
        if (Authorize(request, allows) is { } error)
        {
            return error;
        }

        var index = await blocking.RunAsync(new UnwatchedIndexQuery(readIndex), request.Options, request.Aborted);
        return Response.Find(index, null, missing);
    }

    private static ApiError? Authorize(ReadRequest request, Func<Permissions, string, bool> allows) =>
        !request.Authenticate(out var caller, out var error) ? error
            : allows(caller.Permissions, request.Namespace) ? null : AclErrors.PermissionDenied;
}
