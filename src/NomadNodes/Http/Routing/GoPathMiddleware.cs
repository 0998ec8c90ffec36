using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>Runs before routing, and gives it the path and the method as Go's router sees them.</summary>
internal sealed class GoPathMiddleware(RequestCounters counters, CurrentMode mode) : IMiddleware
{
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var target = RawTarget.Of(context);
        if (target == "*")
        {
            return Task.CompletedTask;
        }

        var path = RawTarget.Path(target);
        if (!EmulatorPaths.Contains(path))
        {
            counters.Count();
            if (!PercentText.IsValid(path))
            {
                return RejectAsync(context);
            }

            ResponseWriter.Prepare(context.Response);
            // The writer reads the form of JSON from it, because a reset can change that while a query waits.
            context.Features.Set(mode);
            if (mode.ApiVersion is not ApiVersion.Default and var version)
            {
                next = OlderRequest.Begin(context, version, next);
            }

            if (!GoPath.IsPlain(path))
            {
                SetPath(context, path.ToString());
            }
        }

        ExactMethod.Protect(context.Request);
        return next(context);
    }

    /// <summary>Decodes a path. Slashes and percent signs in a segment stay escaped.</summary>
    public static string ForRouting(string escaped) =>
        string.Join('/', escaped.Split('/').Select(segment => Protect(PercentText.Decode(segment, plusIsSpace: false))));

    /// <summary>Replaces Kestrel's path, which has lost its dot segments.</summary>
    private static void SetPath(HttpContext context, string path)
    {
        var isDecodedFirst = OlderRequest.VersionOf(context).Has(VersionRules.PathIsDecodedBeforeRouting);
        var escaped = isDecodedFirst ? GoPath.Escape(PercentText.Decode(path, plusIsSpace: false)) : GoPath.Escaped(path);
        var clean = GoPath.Clean(escaped);
        context.Request.Path = new PathString(ForRouting(clean));
        if (clean != escaped)
        {
            // Go escapes the path a second time here: /v1//a%20b redirects to /v1/a%2520b.
            context.Features.Set(new UncleanPath(isDecodedFirst ? clean : GoPath.Escape(clean)));
        }
    }

    private static string Protect(string segment) => segment.Any(character => character is '%' or '/' || char.IsSurrogate(character))
        ? GoPath.Escape(segment).Replace("/", "%2F", StringComparison.Ordinal)
        : segment;

    /// <summary>
    /// Go: a request with a malformed target does not reach the handlers. The response has none of their headers, and the connection ends.
    /// </summary>
    private static Task RejectAsync(HttpContext context)
    {
        context.Response.Headers.Connection = "close";
        return ResponseWriter.WriteBareErrorAsync(context, RequestErrors.BadEscape);
    }
}

/// <summary>The feature of a request whose path has empty or dot segments.</summary>
internal sealed record UncleanPath(string Location);

/// <summary>Go: <c>get</c> is not <c>GET</c>. Routing ignores letter case, so such a method has a prefix while it is routed.</summary>
internal static class ExactMethod
{
    // No method that a client sends can begin with this character.
    private const char Prefix = '?';

    public static void Protect(HttpRequest request)
    {
        if (request.Method.AsSpan().ContainsAnyInRange('a', 'z'))
        {
            request.Method = Prefix + request.Method;
        }
    }

    public static void Restore(HttpRequest request)
    {
        if (request.Method is [Prefix, .. var method])
        {
            request.Method = method;
        }
    }
}
