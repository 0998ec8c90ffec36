using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The endpoints that require the Enterprise edition. The responses are those of the community edition.</summary>
internal static class EnterpriseEndpoints
{
    public static readonly ApiError EnterpriseOnly = new(501, "Nomad Enterprise only endpoint");

    private static readonly string[] Paths =
    [
        "/v1/quotas", "/v1/quota-usages", "/v1/quota", "/v1/quota/{id}", "/v1/sentinel/policies", "/v1/sentinel/policy/{id}",
        "/v1/recommendations", "/v1/recommendations/apply", "/v1/recommendation", "/v1/recommendation/{id}",
    ];

    public static void Map(EndpointMap map)
    {
        map.ReadWithoutParameters("/v1/operator/license", static _ => Response.NoContent(), () => EnterpriseDocs.License);
        map.Write("/v1/operator/license", [HttpMethods.Put], static _ => EnterpriseOnly, () => EnterpriseDocs.EnterpriseOnly);
        foreach (var path in Paths)
        {
            map.RejectOtherMethods(path, EnterpriseOnly);
        }
    }
}

/// <summary>The API document of the endpoints that require the Enterprise edition.</summary>
internal static class EnterpriseDocs
{
    public static readonly EndpointDoc License = new("Read the licence")
    {
        AcceptsAnyToken = true,
        Description = "The community edition has no licence.",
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
