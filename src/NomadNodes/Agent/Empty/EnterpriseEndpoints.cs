using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Agent;

/// <summary>The endpoints that require the Enterprise edition. The responses are those of the community edition.</summary>
internal static class EnterpriseEndpoints
{
    public static readonly ApiError EnterpriseOnly = new(501, "Nomad Enterprise only endpoint");

    private static readonly string[] Paths =
    [
        "/quotas", "/quota-usages", "/quota", "/quota/{id}", "/sentinel/policies", "/sentinel/policy/{id}",
        "/recommendations", "/recommendations/apply", "/recommendation", "/recommendation/{id}",
    ];

    public static void MapEnterprise(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("Enterprise");
        group.MapGet("/operator/license", (PlainRequest _) => Response.NoContent()).Describe(() => EnterpriseDocs.License);
        group.MapPut("/operator/license", Refuse).Describe(() => EnterpriseDocs.EnterpriseOnly);
        group.Map("/operator/utilization", Response (PlainRequest request, CurrentMode mode, RequestCounters counters) =>
            HttpMethods.IsPost(request.Context.Request.Method) ? Refuse(request, mode, counters) : RequestErrors.InvalidMethod);
        foreach (var path in Paths)
        {
            group.Map(path, Refuse);
        }
    }

    private static Response Refuse(PlainRequest request, CurrentMode mode, RequestCounters counters)
    {
        // A real server of this edition would have the endpoint.
        if (mode.IsEnterprise)
        {
            counters.CountNotImplemented(request.Context, "endpoints of Nomad Enterprise");
        }

        return EnterpriseOnly;
    }
}
