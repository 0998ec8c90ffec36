using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints for objects that this server never has.</summary>
internal static class EmptyDocs
{
    public static readonly EndpointDoc Volumes = ByType("List volumes", "csi or host") with
    {
        Responses = [ResponseDoc.Read("None.", "[]"), CommonDocs.Error("The type is unknown", ClientErrors.ResourceNotFound)],
    };

    public static readonly EndpointDoc Plugins = ByType("List plugins", "csi. For another type, the response has no body");

    public static readonly EndpointDoc Volume = One("Read a CSI volume", EmptyErrors.VolumeNotFound);

    public static readonly EndpointDoc HostVolume = One("Read a dynamic host volume", EmptyErrors.VolumeNotFound);

    public static readonly EndpointDoc Claims = List("List the claims of host volumes");

    public static readonly EndpointDoc Plugin = One("Read a CSI plugin", EmptyErrors.PluginNotFound);

    public static readonly EndpointDoc Snapshots = new("List the snapshots of CSI volumes")
    {
        Description = "The request always fails, because there are no plugins.",
        Responses = [CommonDocs.Error("Always", EmptyErrors.NoSuchPlugin)],
    };

    public static readonly EndpointDoc External = new("List the volumes of a CSI plugin")
    {
        Description = Snapshots.Description,
        Responses = Snapshots.Responses,
    };

    private static EndpointDoc List(string summary) => new(summary)
    {
        Description = "The list is always empty, because there are no such objects.",
        Parameters = [CommonDocs.Namespaces],
        Responses = [ResponseDoc.Read("None.", "[]")],
    };

    private static EndpointDoc ByType(string summary, string types) => List(summary) with
    {
        Parameters =
        [
            ParameterDoc.Text("type", $"The type: {types}. Without a type, the list is empty and has no index.", "csi").Prefilled(),
            CommonDocs.Namespaces,
        ],
    };

    private static EndpointDoc One(string summary, ApiError missing) => new(summary)
    {
        Description = "The request always fails, because there are no such objects.",
        Parameters = [Id("a"), CommonDocs.Namespace],
        Responses = [CommonDocs.Error("Always", missing) with { Headers = HeaderDoc.ReadMeta }],
    };

    private static ParameterDoc Id(string example) => ParameterDoc.Path("id", "The ID or path of the object.", example);
}
