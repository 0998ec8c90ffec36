using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The endpoints for the maintenance of the cluster. See https://developer.hashicorp.com/nomad/api-docs/system.</summary>
internal static class SystemEndpoints
{
    public static void MapSystem(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("System");
        group.MapPut("/system/gc", CollectGarbage).Describe(() => SystemDocs.Gc);
        group.MapPut("/system/reconcile/summaries", ReconcileSummariesAsync).Describe(() => SystemDocs.ReconcileSummaries);
    }

    private static Response CollectGarbage(WriteRequest request, GarbageRequests garbage)
    {
        if (!request.ValidateReadParameters(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        garbage.Begin();
        return Response.Empty;
    }

    /// <summary>Recalculates the job summaries. They are normally correct, but imported ones can be wrong.</summary>
    private static async Task<Response> ReconcileSummariesAsync(WriteRequest request, StateStore store)
    {
        if (!request.ValidateReadParameters(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        await store.WriteAsync(JobSummaries.Reconcile);
        return Response.Empty;
    }
}
