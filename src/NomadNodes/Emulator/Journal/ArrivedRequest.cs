using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The data of a request before its body is read. Values with the name of a secret are replaced.</summary>
/// <param name="Started">The timestamp of the arrival.</param>
/// <param name="Method">The method as the client sent it.</param>
/// <param name="Target">The path and the query as the client sent them.</param>
/// <param name="Headers">A copy of the headers.</param>
/// <param name="Token">The accessor ID of the token. It is empty if there is no token or if it is unknown.</param>
internal readonly record struct ArrivedRequest(
    long Started, string Method, string Target, KeyValuePair<string, StringValues>[] Headers, string Token)
{
    /// <summary>Gets the route, such as /v1/node/:id, or an empty string if the path has none.</summary>
    public string Route { get; init; } = "";

    public ReadOnlySpan<char> Path => RawTarget.Path(Target);

    /// <summary>Gets the query without its question mark.</summary>
    public ReadOnlySpan<char> Query => RawTarget.Query(Target) is ['?', .. var query] ? query : [];

    /// <summary>Gets whether the journal has not stored the end of the target.</summary>
    public bool IsCut => Target.Length >= RequestJournal.LongestTarget;

    /// <summary>Gets the bytes of the target and the headers.</summary>
    public int Size
    {
        get
        {
            var length = Target.Length;
            foreach (var (name, values) in Headers)
            {
                length += name.Length + RequestHeaders.LengthOf(values);
            }

            return length * sizeof(char);
        }
    }

    /// <summary>Gets whether the headers say that a body follows. The server does not wait for one that the endpoint ignores.</summary>
    public bool AnnouncesBody
    {
        get
        {
            foreach (var (name, values) in Headers)
            {
                if (name == HeaderNames.TransferEncoding || (name == HeaderNames.ContentLength && values != "0"))
                {
                    return true;
                }
            }

            return false;
        }
    }

    public IEnumerable<(string Name, string Value)> Parameters => GoQuery.Parse(Target).Pairs;

    public IEnumerable<(string Name, string Value)> HeaderValues =>
        Headers.SelectMany(header => header.Value.OfType<string>().Select(value => (header.Key, value)));

    public List<string> Parameter(string name) => GoQuery.Parse(Target).All(name);

    public List<string> Header(string name) =>
        [.. HeaderValues.Where(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Select(header => header.Value)];
}

/// <summary>
/// Copies the headers of a request without their secrets. The total length is limited, because headers can have a length of a megabyte.
/// </summary>
internal static class RequestHeaders
{
    public const string TooLong = "(too long)";

    private const int MaxHeaders = 100;

    // The maximum number of characters in all names and values.
    private const int Room = 16 * 1024;
    private const int LongestName = 256;

    private static readonly StringValues Redacted = SecretNames.Redacted;

    /// <summary>Copies headers.</summary>
    /// <param name="headers">The headers, which are valid only until the request ends.</param>
    /// <param name="token">The accessor ID of the token, or an empty string if it is unknown.</param>
    public static KeyValuePair<string, StringValues>[] Copy(IHeaderDictionary headers, string token)
    {
        var copy = new KeyValuePair<string, StringValues>[headers.Count];
        headers.CopyTo(copy, 0);
        if (copy.Length > MaxHeaders)
        {
            copy = copy[..MaxHeaders];
        }

        var room = Room;
        for (var i = 0; i < copy.Length; i++)
        {
            var (name, values) = copy[i];
            if (!IsCommon(name) && SecretNames.Name(name))
            {
                copy[i] = new(Bounded(name), Shown(name, token));
            }
            else if ((room -= name.Length + LengthOf(values)) < 0)
            {
                copy[i] = new(Bounded(name), TooLong);
            }
        }

        return copy;
    }

    // Saves the search for the words of secrets in the headers that nearly every request has.
    private static bool IsCommon(string name) => name is "Host" or "User-Agent" or "Accept" or "Accept-Encoding";

    private static string Bounded(string name) => name.Length > LongestName ? name[..LongestName] : name;

    private static StringValues Shown(string name, string token) =>
        token.Length > 0 && name.Equals("X-Nomad-Token", StringComparison.OrdinalIgnoreCase) ? token : Redacted;

    public static int LengthOf(in StringValues values)
    {
        var length = 0;
        for (var i = 0; i < values.Count; i++)
        {
            length += values[i]?.Length ?? 0;
        }

        return length;
    }
}
