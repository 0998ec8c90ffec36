using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>Runs after routing. It sends the responses of Go's router, and sets the headers that all routes of Nomad have.</summary>
internal sealed class GoRouteMiddleware(RequestCounters counters, ResponseHeaders headers) : IMiddleware
{
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        ExactMethod.Restore(context.Request);
        var endpoint = context.GetEndpoint();
        var route = endpoint?.Metadata.GetMetadata<GoRoute>();
        var addsSlash = endpoint == GoRoutePolicy.AddSlash;
        if (!addsSlash && context.Features.Get<UncleanPath>() is { } unclean)
        {
            return Redirect.SendAsync(context, unclean.Location);
        }

        if (route is null && !addsSlash)
        {
            // Routing also finds /_EMULATOR, which is an unknown path like any other.
            return EmulatorPaths.Contains(context.Request.Path.Value) ? next(context) : SendNotFoundAsync(context);
        }

        // Kestrel resolves /_emulator/../v1/nodes. Such a request has passed neither Go's rules nor the journal.
        return EmulatorPaths.Contains(RawTarget.Path(RawTarget.Of(context))) ? SendNotFoundAsync(context)
            : route is null ? next(context)
            : RunAsync(context, endpoint!, route, next);
    }

    private Task RunAsync(HttpContext context, Endpoint endpoint, GoRoute route, RequestDelegate next)
    {
        if (endpoint.Metadata.GetMetadata<CrossOrigin>()?.Apply(context) is true)
        {
            return Task.CompletedTask;
        }

        headers.Apply(context.Response);
        if (!GoRoutePolicy.IsInvalidMethod(endpoint) && WebSocketHandshake.LacksVersion(context.Request))
        {
            return ResponseWriter.WriteErrorAsync(context, RequestErrors.BadWebSocketVersion);
        }

        if (route.Parameter is not null)
        {
            context.Request.RouteValues[route.Parameter] = route.ValueIn(context.Request.Path.Value!);
        }

        return next(context);
    }

    private Task SendNotFoundAsync(HttpContext context)
    {
        counters.CountUnknown(context);
        return Response.NoSuchPath.ExecuteAsync(context);
    }
}
