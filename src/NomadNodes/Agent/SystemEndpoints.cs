using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>The endpoints for the maintenance of the cluster. See https://developer.hashicorp.com/nomad/api-docs/system.</summary>
internal sealed class SystemEndpoints(GarbageRequests garbage, StateStore store)
{
    private static readonly string[] Put = [HttpMethods.Put];

    public void Map(EndpointMap map)
    {
        map.Write("/v1/system/gc", Put, CollectGarbage, () => SystemDocs.Gc);
        map.Write("/v1/system/reconcile/summaries", Put, ReconcileSummariesAsync, () => SystemDocs.ReconcileSummaries);
    }

    private Response CollectGarbage(WriteRequest request)
    {
        if (!request.ValidateReadParameters(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        garbage.Begin();
        return Response.Empty;
    }

    /// <summary>Recalculates the job summaries. They are normally correct, but imported ones can be wrong.</summary>
    private async ValueTask<Response> ReconcileSummariesAsync(WriteRequest request)
    {
        if (!request.ValidateReadParameters(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        await store.WriteAsync(JobSummaries.Reconcile);
        return Response.Empty;
    }
}

/// <summary>The API document of the endpoints for maintenance.</summary>
internal static class SystemDocs
{
    public static readonly EndpointDoc Gc = new("Start a garbage collection")
    {
        Description = "Removes evaluations that have ended with their allocations, dead jobs, deployments that have ended, "
            + "and nodes that are down and have no allocations, regardless of their age. The request returns before they are removed.",
        HasReadParameters = true,
        Responses = [new ResponseDoc(200, "The garbage collection has started.", "", "")],
    };

    public static readonly EndpointDoc ReconcileSummaries = new("Reconcile the summaries of all jobs")
    {
        Description = "Counts the allocations and children of each job again.",
        HasReadParameters = true,
        Responses = [new ResponseDoc(200, "Done.", "", "")],
    };
}
