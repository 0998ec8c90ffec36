using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Requests;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Tells the queries of clients apart. It keeps nothing of a request, and allocates nothing.</summary>
internal static class QueryKey
{
    /// <summary>Gets a hash of the token, the path and the parameters. It is the same whether or not the query blocks.</summary>
    public static int Of(HttpContext context, ClassifiedRequest request)
    {
        var hash = default(HashCode);
        hash.Add(RequestToken.Of(context.Request));
        hash.Add(string.GetHashCode(RawTarget.Path(request.Target)));
        var query = RawTarget.Query(request.Target).TrimStart('?');
        foreach (var range in query.Split('&'))
        {
            var pair = query[range];
            if (!pair.IsEmpty && !pair.StartsWith("index=") && !pair.StartsWith("wait="))
            {
                hash.Add(string.GetHashCode(pair));
            }
        }

        return hash.ToHashCode();
    }
}
