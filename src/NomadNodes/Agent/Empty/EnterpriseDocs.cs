using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints that require the Enterprise edition.</summary>
internal static class EnterpriseDocs
{
    public static readonly EndpointDoc License = new("Read the licence")
    {
        AcceptsAnyToken = true,
        Description = "In both editions, the server responds as the community edition does, which has no licence.",
        Responses = [new ResponseDoc(204, "There is no licence.", "", "")],
    };

    public static readonly EndpointDoc EnterpriseOnly = new("An Enterprise endpoint")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "The community edition always rejects the request.",
        Responses = [CommonDocs.Error("Always", EnterpriseEndpoints.EnterpriseOnly)],
    };
}
