using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>Recognizes the read of one object by its UUID. This only selects a thread: the response is the same on any of them.</summary>
internal static class QuickRead
{
    private const int UuidLength = 36;

    // The journal searches the whole target for secrets.
    private const int LongestTarget = 160;

    internal static bool Matches(string method, string target)
    {
        if (method != HttpMethods.Get || target.Length > LongestTarget)
        {
            return false;
        }

        var path = RawTarget.Path(target);
        return path.Length > UuidLength
            && path[..^UuidLength] is "/v1/node/" or "/v1/allocation/" or "/v1/evaluation/" or "/v1/deployment/"
            && !path[^UuidLength..].Contains('/')
            && (RawTarget.Query(target) is not ['?', .. var query] || IsSimple(query));
    }

    // Clients add these parameters to every request. Others can make a read wait, or look at many objects.
    private static bool IsSimple(ReadOnlySpan<char> query)
    {
        foreach (var range in query.Split('&'))
        {
            var pair = query[range];
            if ((pair.IndexOf('=') is >= 0 and var end ? pair[..end] : pair) is not ("namespace" or "region" or "stale"))
            {
                return false;
            }
        }

        return true;
    }
}
