using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;

namespace NomadNodes.Http;

/// <summary>
/// Selects endpoints as Go's router does. ASP.NET Core's routing decodes paths, removes dot segments and ignores letter case. A real server
/// does not, so this class uses the raw target. The rules for emulator paths, which a real server does not have, are less strict.
/// </summary>
internal sealed class GoMux(RequestDelegate next, EndpointRoutes routes, RequestCounters counters, ResponseHeaders headers)
{
    public Task InvokeAsync(HttpContext context)
    {
        var target = RawTarget.Of(context);
        if (target == "*")
        {
            return Task.CompletedTask;
        }

        var path = RawTarget.Path(target);
        if (MuxTable.IsEmulatorPath(path))
        {
            return RunEmulatorAsync(context, path);
        }

        counters.Count();
        if (GoPath.IsPlain(path))
        {
            ResponseWriter.Prepare(context.Response);
            var match = routes.Mux.Match(path);
            return match.LacksSlash ? Redirect.SendAsync(context, string.Concat(path, "/")) : RunAsync(context, match);
        }
        return RouteAsync(context, path.ToString());
    }

    private Task RouteAsync(HttpContext context, string path)
    {
        if (!PercentText.IsValid(path))
        {
            return RejectAsync(context);
        }

        ResponseWriter.Prepare(context.Response);
        var escaped = GoPath.Escaped(path);
        var clean = GoPath.Clean(escaped);
        var match = routes.Mux.Match(clean);
        if (match.LacksSlash)
        {
            return Redirect.SendAsync(context, GoPath.Escape(GoPath.Clean(PercentText.Decode(path, plusIsSpace: false)) + "/"));
        }
        // Go escapes the path a second time here: /v1//a%20b redirects to /v1/a%2520b.
        return clean == escaped ? RunAsync(context, match) : Redirect.SendAsync(context, GoPath.Escape(clean));
    }

    private Task RunAsync(HttpContext context, in MuxMatch match)
    {
        if (match.Methods is null)
        {
            counters.CountUnknown(context.Request.Method, RawTarget.Path(RawTarget.Of(context)).ToString());
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return ResponseWriter.WriteEmptyAsync(context);
        }
        if (match.Methods.Origins?.Apply(context) is true)
        {
            return Task.CompletedTask;
        }

        headers.Apply(context.Response);
        var endpoint = match.Methods.Find(context.Request.Method);
        if (endpoint is null)
        {
            return ResponseWriter.WriteErrorAsync(context, RequestErrors.InvalidMethod);
        }

        if (WebSocketHandshake.LacksVersion(context.Request))
        {
            return ResponseWriter.WriteErrorAsync(context, RequestErrors.BadWebSocketVersion);
        }

        return RunAsync(context, match, endpoint);
    }

    private Task RunAsync(HttpContext context, in MuxMatch match, Endpoint endpoint)
    {
        context.SetEndpoint(endpoint);
        if (match.Parameter is not null)
        {
            context.Request.RouteValues[match.Parameter] = match.Value;
        }

        return next(context);
    }

    /// <summary>
    /// Letter case and a trailing slash make no difference, and a parameter is one segment. A path without an endpoint can be a page of
    /// Swagger.
    /// </summary>
    private Task RunEmulatorAsync(HttpContext context, ReadOnlySpan<char> path)
    {
        var match = PercentText.IsValid(path) ? routes.Mux.Match(path.TrimEnd('/')) : default;
        return match.Methods is null || match.Value is "" || match.Value?.Contains('/') is true
            ? next(context)
            : RunAsync(context, match, match.Methods.Find(context.Request.Method) ?? match.Methods.MethodNotAllowed);
    }

    /// <summary>
    /// Go: a request with a malformed target does not reach the handlers. The response has none of their headers, and the connection ends.
    /// </summary>
    private static Task RejectAsync(HttpContext context)
    {
        context.Response.Headers.Connection = "close";
        return ResponseWriter.WriteBareErrorAsync(context, RequestErrors.BadEscape);
    }
}
