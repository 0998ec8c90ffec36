using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>
/// The headers from the settings that are added to every response of the API. Nomad: the setting is http_api_response_headers.
/// </summary>
internal sealed class ResponseHeaders
{
    public static readonly ResponseHeaders None = new(new Dictionary<string, string>());

    // These headers belong to the server. With other values, clients could not read the response.
    private static readonly string[] OfTheMessage = ["Connection", "Content-Length", "Transfer-Encoding"];

    private readonly KeyValuePair<string, string>[] _headers;

    /// <summary>Creates the headers.</summary>
    /// <param name="headers">The headers. Go: a name that is not valid is ignored.</param>
    public ResponseHeaders(IReadOnlyDictionary<string, string> headers) => _headers = headers.Count == 0 ? [] : SendableOf(headers);

    /// <summary>Sets the headers, which replace existing ones. Headers that the endpoint sets later take precedence.</summary>
    public void Apply(HttpResponse response)
    {
        foreach (var (name, value) in _headers)
        {
            response.Headers[name] = value;
        }
    }

    private static KeyValuePair<string, string>[] SendableOf(IReadOnlyDictionary<string, string> headers) =>
    [
        .. headers
            .Where(header =>
                header.Key.Length > 0
                && header.Key.All(character => char.IsAsciiLetterOrDigit(character) || "!#$%&'*+-.^_`|~".Contains(character))
                && !OfTheMessage.Contains(header.Key, StringComparer.OrdinalIgnoreCase))
            .Select(header => KeyValuePair.Create(header.Key, HeaderText.Of(header.Value))),
    ];
}
