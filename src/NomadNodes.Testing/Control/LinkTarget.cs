using System.Security.Authentication;
using System.Text;
using NomadNodes.Http;

namespace NomadNodes.Testing.Control;

/// <summary>A server and one of its clusters.</summary>
/// <param name="Address">The address to which requests are sent.</param>
/// <param name="Cluster">The name of an additional cluster, or null for the default cluster.</param>
/// <param name="ControlToken">The value of the X-Emulator-Token header, if the server requires one.</param>
internal sealed record LinkTarget(Uri Address, string? Cluster = null, string? ControlToken = null)
{
    /// <summary>Gets whether the server runs in the current process, so that every port of it can be reached.</summary>
    public bool IsInProcess { get; init; }

    /// <summary>Gets what makes the connections, or null if the server has no TLS.</summary>
    public LinkTls? Tls { get; init; }

    /// <summary>Gets the variables for TLS of a client, if the server is in this process and has a folder of certificates.</summary>
    public IEnumerable<KeyValuePair<string, string>> ClientVariables { get; init; } = [];

    public const string TokenHeader = "X-Nomad-Token";

    public const string ControlTokenHeader = "X-Emulator-Token";

    private const string ClusterHeader = "X-Emulator-Cluster";

    /// <summary>Gets the address of the cluster for clients that cannot set a header.</summary>
    public Uri PublicAddress => Cluster is null ? Address : new UriBuilder(Address) { Host = $"{Cluster}.localhost" }.Uri;

    /// <summary>Gets the page of the dashboard. It is at the server's port, where the user can choose any cluster.</summary>
    public Uri Dashboard { get; init; } = new(Address, "/_emulator/ui/");

    /// <summary>Gets whether an address is that of the cluster, or of one of its machines, which have further ones on loopback.</summary>
    public bool IsCluster(Endpoint endpoint) => endpoint == Endpoint.Of(Address) || (endpoint.IsLoopback && endpoint.Port == Address.Port);

    /// <summary>
    /// Gets the address of the dashboard with the tokens of a server in this process. They are in the fragment, which a browser does not
    /// send. The tokens of another server outlive the test, so they are left out.
    /// </summary>
    public Uri DashboardWith(string? token)
    {
        (string Name, string? Value)[] headers = [(TokenHeader, token), (ControlTokenHeader, ControlToken)];
        var tokens = headers
            .Where(header => IsInProcess && header.Value is not null)
            .Select(header => $"{header.Name}={Uri.EscapeDataString(header.Value!)}")
            .ToList();
        return tokens.Count == 0 ? Dashboard : new Uri(Dashboard, $"#fleet?{string.Join('&', tokens)}");
    }

    /// <summary>Creates an HTTP client with separate connections. It ignores the proxy settings of the environment.</summary>
    /// <param name="getClock">Returns the clock that the timeout of a blocking query follows. Without one, it measures real time.</param>
    public HttpClient CreateClient(Func<TimeProvider?>? getClock = null)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            RequestHeaderEncodingSelector = static (name, _) => name == ControlTokenHeader ? Encoding.UTF8 : null,
        };
        if (Tls is { } tls)
        {
            handler.ConnectCallback = (context, cancellationToken) => tls.ConnectAsync(context.DnsEndPoint, Address, cancellationToken);
        }

        var timeouts = new WatchTimeoutHandler(handler, Address, getClock ?? (static () => null));
        var client = timeouts.Client = new HttpClient(timeouts) { BaseAddress = Address };
        if (Cluster is not null)
        {
            client.DefaultRequestHeaders.Add(ClusterHeader, Cluster);
        }

        return client;
    }

    /// <summary>Gets whether a request names this additional cluster, by its host or its header, at the port of its server.</summary>
    public bool IsNamedBy(HttpRequestMessage request) =>
        Cluster is not null
        && request.RequestUri?.Port == Address.Port
        && (request.RequestUri.Host == PublicAddress.Host
            || (request.Headers.TryGetValues(ClusterHeader, out var names) && names.Contains(Cluster)));

    /// <summary>Returns why a request got no response, and what the user can do.</summary>
    public string Explain(HttpRequestException error)
    {
        if (error.InnerException is AuthenticationException handshake)
        {
            return handshake.Message;
        }

        var reason = error.GetBaseException().Message.TrimEnd('.');
        var wasClosedByOtherServer = !IsInProcess && error.InnerException is IOException;
        if (!wasClosedByOtherServer)
        {
            return $"{reason}. Is the server running?";
        }

        return Tls is null
            ? $"{reason}. The server has closed the connection. If it has TLS, begin its address with https://."
            : $"{reason}. The server has closed the connection. {ClientTls.CertificateAdvice}";
    }
}
