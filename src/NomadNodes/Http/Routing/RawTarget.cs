using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace NomadNodes.Http;

/// <summary>The request target as the client sent it, before the server decodes or normalizes it.</summary>
internal static class RawTarget
{
    internal static string Of(HttpContext context)
    {
        // Every request comes here several times, and a generic virtual call is slower than the indexer.
        var target = ((IHttpRequestFeature)context.Features[typeof(IHttpRequestFeature)]!).RawTarget;
        if (target.StartsWith('/') || target == "*")
        {
            return target;
        }
        // Test hosts without a network connection have no target. All other targets that do not begin with a slash are absolute URLs, of
        // which Go uses only the path and the query.
        return target.Length == 0 ? $"{context.Request.Path}{context.Request.QueryString}" : WithoutAuthority(target);
    }

    internal static ReadOnlySpan<char> Path(string target)
    {
        var end = target.IndexOf('?');
        return end < 0 ? target : target.AsSpan(0, end);
    }

    /// <summary>Gets the query with its question mark, or an empty text if there is no query.</summary>
    internal static ReadOnlySpan<char> Query(string target)
    {
        var start = target.IndexOf('?');
        return start < 0 || start + 1 == target.Length ? [] : target.AsSpan(start);
    }

    private static string WithoutAuthority(string target)
    {
        var authority = target.IndexOf("://", StringComparison.Ordinal) + 3;
        var path = authority < 3 ? -1 : target.AsSpan(authority).IndexOfAny('/', '?');
        if (path < 0)
        {
            return "/";
        }

        var rest = target[(authority + path)..];
        return rest[0] == '/' ? rest : "/" + rest;
    }
}
