using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>The data for the headers of a read. A 404 also has them if the server looked for the object.</summary>
/// <param name="Index">The index of the data. The header is also sent for 0.</param>
/// <param name="LastContact">The whole milliseconds since the server's last contact with the leader.</param>
/// <param name="KnownLeader">Whether the server knows a leader.</param>
/// <param name="NextToken">The token of the next page. There is no header if it is null or empty.</param>
internal readonly record struct QueryMeta(ulong Index, long LastContact = 0, bool KnownLeader = true, string? NextToken = null)
{
    private static readonly StringValues True = "true";
    private static readonly StringValues False = "false";
    private static readonly StringValues Zero = "0";

    internal void SetOn(HttpResponse response)
    {
        var headers = response.Headers;
        SetIndex(response, ServerCall.Current?.ReportedIndexFor(Index) ?? Index);
        var contact = LeaderContact.For(Index);
        var milliseconds = LastContact + (long)contact.Elapsed.TotalMilliseconds;
        headers["X-Nomad-Knownleader"] = KnownLeader && contact.IsKnown ? True : False;
        headers["X-Nomad-Lastcontact"] = milliseconds == 0 ? Zero : milliseconds.ToString(CultureInfo.InvariantCulture);
        if (!string.IsNullOrEmpty(NextToken))
        {
            headers["X-Nomad-Nexttoken"] = HeaderText.Of(NextToken);
        }
    }

    /// <summary>Sets the index, which is the only header of a write.</summary>
    internal static void SetIndex(HttpResponse response, ulong index) =>
        response.Headers["X-Nomad-Index"] = index.ToString(CultureInfo.InvariantCulture);
}
