using NomadNodes.Http;

namespace NomadNodes.Agent;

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
