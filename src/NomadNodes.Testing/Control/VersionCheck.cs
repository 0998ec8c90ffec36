using System.Text.Json;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Asks a server in another process for its version, before the first call. This type is thread-safe.</summary>
internal sealed class VersionCheck
{
    // An older server lacks what the manual's recipes need, so a wrong service can pass with it.
    private static readonly Version OldestServer = new(0, 23);

    private volatile bool _hasPassed;

    /// <exception cref="NotSupportedException">The server is too old.</exception>
    /// <exception cref="HttpRequestException">The server does not respond.</exception>
    public async Task RequireAsync(HttpClient http, CancellationToken cancellationToken)
    {
        if (_hasPassed)
        {
            return;
        }

        using var response = await http.GetAsync(new Uri("/_emulator", UriKind.Relative), cancellationToken);
        // Without a version, the call itself reports what is wrong, such as a missing token or another program on the port.
        if (await ReadVersionAsync(response, cancellationToken) is not { } version)
        {
            return;
        }

        if (version < OldestServer)
        {
            throw new NotSupportedException($"NomadNodes {version} is too old for this fixture. Upgrade it to {OldestServer} or later.");
        }

        _hasPassed = true;
    }

    private static async Task<Version?> ReadVersionAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        try
        {
            var body = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            var status = JsonSerializer.Deserialize<ServerStatus>(body, LinkJson.Options);
            // A prerelease has its name after a hyphen.
            return Version.TryParse(status?.Version?.Split('-')[0], out var version) ? version : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
