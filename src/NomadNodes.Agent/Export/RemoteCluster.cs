using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>A client that only reads the public API of a cluster.</summary>
internal sealed class RemoteCluster : IDisposable
{
    // Go's clients follow as many.
    private const int MaxRedirects = 10;

    private const int MaxRetries = 4;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    private readonly ExportOptions _options;
    private readonly TimeProvider _time;
    private readonly HttpClient _client;

    /// <param name="time">Measures the pauses before retries.</param>
    /// <exception cref="ExportException">A certificate or the token cannot be used.</exception>
    public RemoteCluster(ExportOptions options, TimeProvider time)
    {
        if (options.Token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new ExportException("--token: contains characters that an HTTP header cannot have. Use the token's SecretID.");
        }

        (_options, _time) = (options, time);
        _client = new HttpClient(CreateHandler(options));
    }

    public Uri Address => _options.From;

    /// <summary>Reads a list that the export requires.</summary>
    /// <exception cref="ExportException">The list cannot be read.</exception>
    public async Task<IReadOnlyList<JsonObject>> ReadListAsync(string path)
    {
        var response = await GetAsync(path);
        return response.IsAllowed ? ListOf(response) : throw new ExportException(
            $"GET {response.Path} was refused with {(int)response.Status}: {response.Text}. "
                + "Use a token that may read it, in --token or NOMAD_TOKEN.");
    }

    /// <summary>Reads a list that the token may not be allowed to read.</summary>
    /// <param name="path">The path, with its query.</param>
    /// <param name="isInEveryVersion">Whether all versions of Nomad have the list. If not, a missing list is empty.</param>
    /// <returns>The list, or null if the token may not read it.</returns>
    /// <exception cref="ExportException">The request has failed for another reason.</exception>
    public async Task<IReadOnlyList<JsonObject>?> ReadAllowedListAsync(string path, bool isInEveryVersion = true)
    {
        var response = await GetAsync(path);
        if (!response.IsAllowed)
        {
            return null;
        }

        return response.Status is HttpStatusCode.NotFound && !isInEveryVersion ? [] : ListOf(response);
    }

    /// <summary>Reads a record. It is null if it does not exist or the token may not read it.</summary>
    /// <exception cref="ExportException">The request has failed for another reason.</exception>
    public async Task<(JsonObject? Record, bool IsAllowed)> FindAsync(string path)
    {
        var response = await GetAsync(path);
        return (response.Body as JsonObject, response.IsAllowed);
    }

    /// <summary>Gets whether ACLs are enabled and the token is not a management token.</summary>
    public async Task<bool> HasLimitedTokenAsync()
    {
        try
        {
            // Nomad: without ACLs, the response is a client token, too.
            return await FindAsync("/v1/acl/token/self") is ({ } token, _)
                && token["Type"]?.ToString() == "client"
                && token["AccessorID"]?.ToString() != "acls-disabled";
        }
        catch (ExportException)
        {
            // ACLs are off, or the server does not know this path.
            return false;
        }
    }

    /// <summary>Gets the region of the cluster, or null if it has several or does not list them.</summary>
    public async Task<string?> FindOnlyRegionAsync()
    {
        try
        {
            return (await GetAsync("/v1/regions")).Body is JsonArray and [JsonValue region] ? region.ToString() : null;
        }
        catch (ExportException)
        {
            // The seed is complete without it.
            return null;
        }
    }

    public void Dispose() => _client.Dispose();

    /// <summary>
    /// Creates the handler of the connections, as Go's HTTP client would: requests to this machine never go through a proxy.
    /// </summary>
    internal static SocketsHttpHandler CreateHandler(ExportOptions options)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = !options.From.IsLoopback,
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.GZip,
        };
        try
        {
            SetCertificates(handler, options);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            handler.Dispose();
            throw new ExportException(
                $"{(options.CaDirectory.Length > 0 ? "NOMAD_CAPATH, " : "")}NOMAD_CACERT, NOMAD_CLIENT_CERT or NOMAD_CLIENT_KEY names a "
                    + $"file that cannot be read: {error.Message}");
        }

#pragma warning disable CA5359 // NOMAD_SKIP_VERIFY disables the validation in Nomad's own client, too.
        if (options.SkipVerify)
        {
            handler.SslOptions.RemoteCertificateValidationCallback = static (_, _, _, _) => true;
        }
#pragma warning restore CA5359
        return handler;
    }

    private async Task<RemoteResponse> GetAsync(string path)
    {
        var url = _options.Region.Length == 0
            ? path
            : $"{path}{(path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}region={Uri.EscapeDataString(_options.Region)}";
        try
        {
            using var response = await SendWithRetriesAsync(new Uri(_options.From, url));
            var text = await response.Content.ReadAsStringAsync();
            return response.StatusCode switch
            {
                HttpStatusCode.OK => new(url, response.StatusCode, text, JsonNode.Parse(text)),
                HttpStatusCode.NotFound or HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized =>
                    new(url, response.StatusCode, text.Trim(), null),
                _ => throw new ExportException($"GET {url} failed with {(int)response.StatusCode}: {text.Trim()}"),
            };
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            throw new ExportException($"{_options.From} does not respond: {error.GetBaseException().Message}{HintAt(error)}");
        }
        catch (Exception error) when (error is JsonException or InvalidDataException)
        {
            throw new ExportException($"GET {url} did not return JSON. Is {_options.From} the address of a Nomad server? {error.Message}");
        }
    }

    /// <summary>Repeats a request after 429 and 5xx. The pause doubles each time, unless the response has a Retry-After.</summary>
    private async Task<HttpResponseMessage> SendWithRetriesAsync(Uri url)
    {
        for (var retries = 0; ; retries++)
        {
            var response = await SendAsync(url);
            if ((int)response.StatusCode is not (429 or >= 500) || retries == MaxRetries)
            {
                return response;
            }

            var requested = response.Headers.RetryAfter;
            var pause = requested?.Delta ?? (requested?.Date - _time.GetUtcNow()) ?? FirstPause * (1 << retries);
            response.Dispose();
            await Task.Delay(TimeSpan.FromTicks(Math.Clamp(pause.Ticks, 0, LongestPause.Ticks)), _time);
        }
    }

    /// <summary>Follows redirects. Only the cluster's own address gets the credentials.</summary>
    private async Task<HttpResponseMessage> SendAsync(Uri url)
    {
        for (var redirects = 0; ; redirects++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            if (Uri.Compare(
                url, _options.From, UriComponents.SchemeAndServer, UriFormat.Unescaped, StringComparison.OrdinalIgnoreCase) == 0)
            {
                Authenticate(request);
            }

            var response = await _client.SendAsync(request);
            if ((int)response.StatusCode is < 300 or >= 400 || response.Headers.Location is not { } location || redirects == MaxRedirects)
            {
                return response;
            }

            response.Dispose();
            url = new Uri(url, location);
        }
    }

    private void Authenticate(HttpRequestMessage request)
    {
        if (_options.Token.Length > 0)
        {
            request.Headers.TryAddWithoutValidation("X-Nomad-Token", _options.Token);
        }

        if (_options.HttpAuth.Length > 0)
        {
            var credentials = _options.HttpAuth.Contains(':', StringComparison.Ordinal) ? _options.HttpAuth : _options.HttpAuth + ":";
            request.Headers.Authorization = new AuthenticationHeaderValue(
                "Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(credentials)));
        }

        // .NET takes the name that it expects in the certificate from this header.
        if (_options.TlsServerName.Length > 0 && _options.From.Scheme == Uri.UriSchemeHttps)
        {
            request.Headers.Host = _options.TlsServerName;
        }
    }

    private IReadOnlyList<JsonObject> ListOf(RemoteResponse response) => response.Body is JsonArray list
        ? [.. list.OfType<JsonObject>()]
        : throw new ExportException(
            $"GET {response.Path} did not return a list, but {(int)response.Status}. Is {_options.From} the address of a Nomad server?");

    private static string HintAt(Exception error)
    {
        if ((error.InnerException as AuthenticationException ?? error.GetBaseException()) is not AuthenticationException tls)
        {
            return "";
        }

        // The exception has no property for the reason.
        return tls.Message.EndsWith(nameof(SslPolicyErrors.RemoteCertificateNameMismatch), StringComparison.Ordinal)
            ? " Set NOMAD_TLS_SERVER_NAME to a name in the server's certificate, such as server.global.nomad."
            : " Set NOMAD_CACERT to the file of the certificate authority that signed the server's certificate.";
    }

    /// <summary>Go's clients use the directory only where there is no file.</summary>
    private static string[] FindRoots(ExportOptions options)
    {
        if (options.CaFile.Length > 0)
        {
            return [options.CaFile];
        }

        return options.CaDirectory.Length > 0 ? Directory.GetFiles(options.CaDirectory, "*", SearchOption.AllDirectories) : [];
    }

    private static void SetCertificates(SocketsHttpHandler handler, ExportOptions options)
    {
        if (options.ClientCertFile.Length > 0)
        {
            handler.SslOptions.ClientCertificates = [PemCertificate.Load(options.ClientCertFile, options.ClientKeyFile)];
        }

        var roots = FindRoots(options);
        if (roots.Length == 0)
        {
            return;
        }

        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        foreach (var file in roots)
        {
            policy.CustomTrustStore.ImportFromPemFile(file);
        }

        handler.SslOptions.CertificateChainPolicy = policy;
    }
}

/// <summary>A response with a status that the export can handle.</summary>
/// <param name="Path">The path of the request.</param>
/// <param name="Status">200, 401, 403 or 404.</param>
/// <param name="Text">The body.</param>
/// <param name="Body">The body of a 200.</param>
internal sealed record RemoteResponse(string Path, HttpStatusCode Status, string Text, JsonNode? Body)
{
    public bool IsAllowed => Status is not (HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized);
}
