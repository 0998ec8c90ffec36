using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>
/// Paths of a real server that this server does not have, below paths that it has. They return 404 like any unknown path and are counted,
/// so that GET /_emulator shows which features clients need.
/// </summary>
internal static class UnservedEndpoints
{
    private static readonly string[] OfJobs = ["actions", "action"];

    private static readonly string[] OfAllocations = ["checks", "pause"];

    private static readonly string[] OfClientAllocations = ["restart", "signal", "gc", "exec", "snapshot", "pause", "checks"];

    private static readonly string[] OfDeployments = ["cancel"];

    public static void MapUnserved(this RouteGroupBuilder v1)
    {
        string[] paths =
        [
            .. OfJobs.Select(ending => $"/job/{{id}}/{ending}"),
            .. OfAllocations.Select(ending => $"/allocation/{{id}}/{ending}"),
            .. OfClientAllocations.Select(ending => $"/client/allocation/{{id}}/{ending}"),
            .. OfDeployments.Select(action => $"/deployment/{action}/{{id}}"),
        ];
        foreach (var path in paths)
        {
            v1.Map(path, NotFound);
        }
    }

    private static Response NotFound(PlainRequest request, RequestCounters counters)
    {
        counters.CountUnknown(request.Context);
        return Response.NoSuchPath;
    }
}
