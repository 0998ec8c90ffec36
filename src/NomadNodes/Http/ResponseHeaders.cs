using Microsoft.AspNetCore.Http;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>
/// The headers from the settings that are added to every response of the API. Nomad: the setting is http_api_response_headers.
/// </summary>
internal sealed class ResponseHeaders(ServerSettings settings)
{
    // These headers belong to the server. With other values, clients could not read the response.
    private static readonly string[] OfTheMessage = ["Connection", "Content-Length", "Transfer-Encoding"];

    private readonly KeyValuePair<string, string>[] _headers = SendableOf(settings.AgentFile.ResponseHeaders);

    /// <summary>Sets the headers, which replace existing ones. Headers that the endpoint sets later take precedence.</summary>
    public void Apply(HttpResponse response)
    {
        foreach (var (name, value) in _headers)
        {
            response.Headers[name] = value;
        }
    }

    /// <summary>Go: a name that is not valid is ignored.</summary>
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
