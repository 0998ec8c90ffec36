using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Matching;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>
/// Selects a route as Go's ServeMux does: an exact path takes precedence over a subtree, a longer subtree over a shorter one, and a longer
/// suffix over a shorter one.
/// </summary>
internal sealed class GoRoutePolicy : MatcherPolicy, INodeBuilderPolicy
{
    /// <summary>Gets the endpoint of a subtree's path without its trailing slash, which redirects to the subtree.</summary>
    public static Endpoint AddSlash { get; } = new(AddSlashAsync, metadata: null, "307 Add slash");

    // Before the policy for methods. Otherwise, GET /v1/node/x/drain would read the node "x/drain" instead of returning 405.
    public override int Order => -2000;

    public static bool IsInvalidMethod(Endpoint endpoint) => endpoint is RouteEndpoint { Order: int.MaxValue };

    public bool AppliesToEndpoints(IReadOnlyList<Endpoint> endpoints) => endpoints.Any(endpoint => RouteOf(endpoint) is not null);

    public IReadOnlyList<PolicyNodeEdge> GetEdges(IReadOnlyList<Endpoint> endpoints)
    {
        var routes = endpoints.GroupBy(endpoint => RouteOf(endpoint)!).ToList();
        var withoutSlash = routes
            .Where(route => route.Key.Parameter is not null)
            .Select(route => new GoRoute(route.Key.Prefix[..^1]))
            .Except(routes.Select(route => route.Key));
        List<PolicyNodeEdge> edges = [];
        foreach (var route in routes)
        {
            edges.Add(new(route.Key, [.. route, InvalidMethodOf((RouteEndpoint)route.First())]));
        }

        foreach (var route in withoutSlash)
        {
            edges.Add(new(route, [AddSlash]));
        }

        return edges;
    }

    public PolicyJumpTable BuildJumpTable(int exitDestination, IReadOnlyList<PolicyJumpTableEdge> edges)
    {
        List<Choice> choices = [];
        foreach (var edge in edges)
        {
            choices.Add(new Choice((GoRoute)edge.State, edge.Destination));
        }

        choices.Sort(static (one, other) => other.Route.Prefix.Length - one.Route.Prefix.Length is not 0 and var byPrefix
            ? byPrefix
            : other.Route.Suffix.Length - one.Route.Suffix.Length);
        return new JumpTable(choices, exitDestination);
    }

    private static GoRoute? RouteOf(Endpoint endpoint) => endpoint.Metadata.GetMetadata<GoRoute>();

    /// <summary>Creates the endpoint for all other methods of a route. It has the route's metadata, such as its CORS policy.</summary>
    private static RouteEndpoint InvalidMethodOf(RouteEndpoint route) => new(
        static context => ResponseWriter.WriteErrorAsync(context, RequestErrors.InvalidMethod),
        route.RoutePattern,
        order: int.MaxValue,
        new EndpointMetadataCollection(route.Metadata.Where(item => item is not IHttpMethodMetadata)),
        "405 Invalid method");

    private static Task AddSlashAsync(HttpContext context)
    {
        var decoded = PercentText.Decode(RawTarget.Path(RawTarget.Of(context)), plusIsSpace: false);
        return Redirect.SendAsync(context, GoPath.Escape(GoPath.Clean(decoded) + "/"));
    }

    private sealed record Choice(GoRoute Route, int Destination);

    private sealed class JumpTable(List<Choice> choices, int exit) : PolicyJumpTable
    {
        public override int GetDestination(HttpContext httpContext)
        {
            var path = httpContext.Request.Path.Value!;
            string? subtree = null;
            foreach (var (route, destination) in choices)
            {
                // Go never falls back to a shorter subtree.
                if ((subtree is null || subtree == route.Prefix) && route.Matches(path))
                {
                    return destination;
                }

                subtree ??= route.IsSubtreeOf(path) ? route.Prefix : null;
            }

            return exit;
        }
    }
}
