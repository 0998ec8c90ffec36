using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>Objects that dashboards list and this server never has: volumes and plugins.</summary>
/// <param name="pluginsIndex">Reads the index of the CSI plugins.</param>
internal sealed class EmptyListEndpoints(Func<ulong> pluginsIndex)
{
    // Nomad: the index of a table without writes is 0, but some lists return 1.
    private const ulong Untouched = 0;
    private const ulong AtLeastOne = 1;

    public void Map(EndpointMap map)
    {
        map.Read("/v1/volumes", static request => ListByType(request, VolumesOf), () => EmptyDocs.Volumes);
        map.Read(
            "/v1/plugins",
            request => ListByType(request, type => type == "csi" ? (pluginsIndex(), EmptyListPermissions.Plugins) : null),
            () => EmptyDocs.Plugins);
        map.Read(
            "/v1/volume/csi/{id}",
            static request => Find(request, EmptyListPermissions.CsiVolume, Untouched, EmptyErrors.VolumeNotFound),
            () => EmptyDocs.Volume);
        map.Read(
            "/v1/plugin/csi/{id}",
            request => Find(request, EmptyListPermissions.Plugin, pluginsIndex(), EmptyErrors.PluginNotFound),
            () => EmptyDocs.Plugin);
        map.ReadWithoutParameters("/v1/volumes/snapshot", static _ => EmptyErrors.NoSuchPlugin, () => EmptyDocs.Snapshots);
    }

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

/// <summary>The errors for objects that this server never has.</summary>
internal static class EmptyErrors
{
    public static readonly ApiError VolumeNotFound = new(404, "volume not found");

    public static readonly ApiError PluginNotFound = new(404, "plugin not found");

    public static readonly ApiError NoSuchPlugin = new(500, "no such plugin");
}

/// <summary>The permissions in a namespace that the lists require. Nomad: some lists require only one of several permissions.</summary>
internal static class EmptyListPermissions
{
    public static bool CsiVolumes(Permissions permissions, string ns) => HasAny(
        permissions,
        ns,
        NamespaceCapability.CsiListVolume,
        NamespaceCapability.CsiReadVolume,
        NamespaceCapability.CsiMountVolume,
        NamespaceCapability.ListJobs);

    public static bool CsiVolume(Permissions permissions, string ns) =>
        HasAny(permissions, ns, NamespaceCapability.CsiReadVolume, NamespaceCapability.CsiMountVolume, NamespaceCapability.ReadJob);

    /// <summary>Nomad: this list requires no permission. It contains the objects that the caller may read.</summary>
    public static bool HostVolumes(Permissions _, string __) => true;

    public static bool Plugins(Permissions permissions, string _) => permissions.Allow(Permission.PluginList);

    public static bool Plugin(Permissions permissions, string _) => permissions.Allow(Permission.PluginRead);

    private static bool HasAny(Permissions permissions, string ns, params ReadOnlySpan<NamespaceCapability> capabilities)
    {
        foreach (var capability in capabilities)
        {
            if (permissions.Allow(Permission.Namespace(ns, capability)))
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>The API document of the endpoints for objects that this server never has.</summary>
internal static class EmptyDocs
{
    public static readonly EndpointDoc Volumes = ByType("List volumes", "csi or host");

    public static readonly EndpointDoc Plugins = ByType("List plugins", "csi");

    public static readonly EndpointDoc Volume = One("Read a CSI volume", EmptyErrors.VolumeNotFound);

    public static readonly EndpointDoc Plugin = One("Read a CSI plugin", EmptyErrors.PluginNotFound);

    public static readonly EndpointDoc Snapshots = new("List the snapshots of CSI volumes")
    {
        AcceptsAnyToken = true,
        Description = "The request always fails, because there are no plugins.",
        Responses = [CommonDocs.Error("Always", EmptyErrors.NoSuchPlugin)],
    };

    private static EndpointDoc List(string summary) => new(summary)
    {
        Description = "The request always fails, because there are no such objects.",
        Parameters = [CommonDocs.Namespaces],
        Responses = [ResponseDoc.Read("None.", "[]")],
    };

    private static EndpointDoc ByType(string summary, string types) => List(summary) with
    {
        Parameters =
        [
            ParameterDoc.Text("type", $"The type: {types}. Without it, the list is empty and has no index.", "csi"),
            CommonDocs.Namespaces,
        ],
        Responses = [ResponseDoc.Read("None.", "[]"), CommonDocs.Error("The type is unknown", ClientErrors.ResourceNotFound)],
    };

    private static EndpointDoc One(string summary, ApiError missing) => new(summary)
    {
        Description = "The request always fails, because there are no such objects.",
        Parameters = [Id("a"), CommonDocs.Namespace],
        Responses = [CommonDocs.Error("Always", missing) with { Headers = HeaderDoc.ReadMeta }],
    };

    private static ParameterDoc Id(string example) => ParameterDoc.Path("id", "The ID or path of the object.", example);
}
