using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>A client that only reads the public API of a cluster.</summary>
internal sealed class RemoteCluster : IDisposable
{
    // Go's HTTP clients follow the same number of redirects.
    private const int MaxRedirects = 10;

    private const int MaxRetries = 4;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ClientTimeout = TimeSpan.FromSeconds(10);

    // The timeout of HttpClient ends with the headers.
    private static readonly TimeSpan BodyTimeout = TimeSpan.FromSeconds(100);

    private readonly ExportOptions _options;
    private readonly TimeProvider _time;
    private readonly ClientTls _tls;
    private readonly Uri _root;

    // Redirects can lead to other servers.
    private readonly ConcurrentDictionary<Uri, Lazy<HttpClient>> _clients = new();

    /// <param name="time">Measures the pauses before retries.</param>
    /// <exception cref="ExportException">The token cannot be used.</exception>
    /// <exception cref="System.Security.Authentication.AuthenticationException">A certificate cannot be used.</exception>
    public RemoteCluster(ExportOptions options, TimeProvider time)
    {
        if (options.Token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new ExportException("--token: contains characters that an HTTP header cannot have. Use the token's SecretID.");
        }

        (_options, _time, _tls) = (options, time, new ClientTls(options.Tls));
        // Nomad: requests through a socket have this host.
        _root = options.From.Scheme == ServerHandler.UnixScheme ? new Uri("http://127.0.0.1") : options.From;
    }

    public Uri Address => _options.From;

    /// <summary>Reads a list that the export requires.</summary>
    /// <param name="add">Receives each record when it arrives.</param>
    /// <exception cref="ExportException">The list cannot be read.</exception>
    public async Task ReadListAsync(string path, Action<JsonObject> add)
    {
        var response = await GetAsync(path, addToList: add);
        if (!response.IsAllowed)
        {
            throw new ExportException(
                $"GET {response.Path} was refused with {(int)response.Status}: {response.Text}. "
                    + "Use a token that may read it, in --token or NOMAD_TOKEN.");
        }

        if (response.Status is HttpStatusCode.NotFound)
        {
            throw NoList(response.Path, response.Status);
        }
    }

    /// <summary>Reads a list, and returns whether the token may read it.</summary>
    /// <param name="path">The path, with its query.</param>
    /// <param name="add">Receives each record when it arrives.</param>
    /// <param name="isInEveryVersion">Whether all versions of Nomad have the list. If not, a missing list is empty.</param>
    /// <exception cref="ExportException">The request has failed for another reason.</exception>
    public async Task<bool> TryReadListAsync(string path, Action<JsonObject> add, bool isInEveryVersion = true)
    {
        var response = await GetAsync(path, addToList: add);
        var isMissing = response.Status is HttpStatusCode.NotFound && isInEveryVersion;
        return isMissing ? throw NoList(response.Path, response.Status) : response.IsAllowed;
    }

    /// <summary>Reads a record. It is null if it does not exist or the token may not read it.</summary>
    /// <exception cref="ExportException">The request has failed for another reason.</exception>
    public async Task<(JsonObject? Record, bool IsAllowed)> FindAsync(string path)
    {
        var response = await GetAsync(path);
        return (response.Body as JsonObject, response.IsAllowed);
    }

    /// <summary>
    /// Reads a record that the server gets from a client. It is null after any failure. A cluster can have many clients that fail, so the
    /// request has a short timeout, and is not repeated after 5xx.
    /// </summary>
    public async Task<JsonObject?> FindOfClientAsync(string path)
    {
        try
        {
            return (await GetAsync(path, isForClient: true)).Body as JsonObject;
        }
        catch (ExportException)
        {
            return null;
        }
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
            // This response is optional for a seed, so the error is ignored.
            return null;
        }
    }

    public void Dispose()
    {
        foreach (var client in _clients.Values)
        {
            client.Value.Dispose();
        }
    }

    /// <param name="addToList">Receives the records of a list one by one, in place of the response's body.</param>
    private async Task<RemoteResponse> GetAsync(string path, bool isForClient = false, Action<JsonObject>? addToList = null)
    {
        var url = _options.Region.Length == 0
            ? path
            : $"{path}{(path.Contains('?', StringComparison.Ordinal) ? '&' : '?')}region={Uri.EscapeDataString(_options.Region)}";
        try
        {
            using var response = await SendWithRetriesAsync(new Uri(_root, url), isForClient);
            using var timeout = new CancellationTokenSource(isForClient ? ClientTimeout : BodyTimeout);
            if (addToList is not null && response.StatusCode is HttpStatusCode.OK)
            {
                await ReadRecordsAsync(response.Content, addToList, timeout);
                return new(url, response.StatusCode, Text: "", Body: null);
            }

            var text = await response.Content.ReadAsStringAsync(timeout.Token);
            return response.StatusCode switch
            {
                HttpStatusCode.OK => new(url, response.StatusCode, text, JsonNode.Parse(text)),
                HttpStatusCode.NotFound or HttpStatusCode.Forbidden or HttpStatusCode.Unauthorized =>
                    new(url, response.StatusCode, text.Trim(), null),
                _ => throw new ExportException($"GET {url} failed with {(int)response.StatusCode}: {text.Trim()}"),
            };
        }
        catch (Exception error) when (error is HttpRequestException or IOException or OperationCanceledException)
        {
            throw new ExportException(
                $"{_options.From} does not respond{DescribeProxy()}: {error.GetBaseException().Message}{HintAt(error)}");
        }
        catch (Exception error) when (error is JsonException or InvalidDataException)
        {
            var expected = addToList is null ? "JSON" : "a list in JSON";
            throw new ExportException($"GET {url} did not return {expected}. Is {_options.From} the address of a Nomad server?");
        }
    }

    private static async Task ReadRecordsAsync(HttpContent content, Action<JsonObject> add, CancellationTokenSource timeout)
    {
        var reader = PipeReader.Create(await content.ReadAsStreamAsync(timeout.Token));
        await using var body = reader.AsStream();
        var start = (await reader.ReadAsync(timeout.Token)).Buffer;
        // The serializer would take null for an empty list.
        if (start.FirstSpan.TrimStart(" \t\r\n"u8).StartsWith("n"u8))
        {
            throw new JsonException();
        }

        reader.AdvanceTo(start.Start);
        await foreach (var element in JsonSerializer.DeserializeAsyncEnumerable<JsonNode>(body, cancellationToken: timeout.Token))
        {
            if (element is JsonObject record)
            {
                add(record);
            }

            // A list can take any time, as long as it goes on.
            timeout.CancelAfter(BodyTimeout);
        }
    }

    /// <summary>Repeats a request after 429 and 5xx. The pause doubles each time, unless the response has a Retry-After.</summary>
    private async Task<HttpResponseMessage> SendWithRetriesAsync(Uri url, bool isForClient)
    {
        for (var retries = 0; ; retries++)
        {
            using var timeout = new CancellationTokenSource(isForClient ? ClientTimeout : Timeout.InfiniteTimeSpan);
            var response = await SendAsync(url, timeout.Token);
            var isBusy = (int)response.StatusCode == 429 || ((int)response.StatusCode >= 500 && !isForClient);
            if (!isBusy || retries == MaxRetries)
            {
                return response;
            }

            var requested = response.Headers.RetryAfter;
            var pause = requested?.Delta ?? (requested?.Date - _time.GetUtcNow()) ?? FirstPause * (1 << retries);
            response.Dispose();
            await Task.Delay(TimeSpan.FromTicks(Math.Clamp(pause.Ticks, 0, LongestPause.Ticks)), _time, CancellationToken.None);
        }
    }

    /// <summary>Follows redirects. Only the cluster's own address gets the credentials.</summary>
    private async Task<HttpResponseMessage> SendAsync(Uri url, CancellationToken timeout)
    {
        for (var redirects = 0; ; redirects++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            var server = ServerHandler.WithoutCredentials(url);
            if (server == _root)
            {
                Authenticate(request);
            }

            var client = _clients.GetOrAdd(server, key => new(() => CreateClient(key))).Value;
            var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, timeout);
            if ((int)response.StatusCode is < 300 or >= 400 || response.Headers.Location is not { } location || redirects == MaxRedirects)
            {
                return response;
            }

            response.Dispose();
            url = new Uri(url, location);
            if (url.Scheme is not ("http" or "https"))
            {
                throw new ExportException($"{_options.From} redirects to an address that is neither HTTP nor HTTPS.");
            }
        }
    }

    private HttpClient CreateClient(Uri server) =>
        new(new ServerHandler(server == _root ? _options.From : server, _options.Proxies.Find(server), _tls));

    private void Authenticate(HttpRequestMessage request)
    {
        if (_options.Token.Length > 0)
        {
            request.Headers.TryAddWithoutValidation("X-Nomad-Token", _options.Token);
        }

        request.Headers.Authorization = Credentials.Basic(_options.HttpAuth);
    }

    private ExportException NoList(string path, HttpStatusCode status) =>
        new($"GET {path} did not return a list, but {(int)status}. Is {_options.From} the address of a Nomad server?");

    private string DescribeProxy() =>
        _options.Proxies.Find(_root) is { } proxy ? $" through the proxy {ServerHandler.WithoutCredentials(proxy)}" : "";

    private string HintAt(Exception error) => _root.Scheme == Uri.UriSchemeHttps && error.InnerException is IOException
        ? $" {ClientTls.CertificateAdvice}"
        : "";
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
