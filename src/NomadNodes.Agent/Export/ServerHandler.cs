using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>Sends requests to one server: directly, through a proxy, or through a Unix socket.</summary>
/// <remarks>
/// .NET takes the server name for TLS from the Host header, but <c>NOMAD_TLS_SERVER_NAME</c> must not change that header. So the inner
/// handler sees only plain HTTP, and <see cref="ClientTls"/> encrypts its connections.
/// </remarks>
internal sealed class ServerHandler : DelegatingHandler
{
    public const string UnixScheme = "unix";

    private readonly HttpMessageInvoker? _tunnels;
    private readonly AuthenticationHeaderValue? _proxyCredentials;

    /// <param name="server">The address of the server, or of its socket.</param>
    /// <param name="proxy">The address of the proxy with its credentials, or null.</param>
    public ServerHandler(Uri server, Uri? proxy, ClientTls tls)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.GZip,
        };
        InnerHandler = handler;
        var peer = server;
        if (server.Scheme == UnixScheme)
        {
            handler.ConnectCallback = (_, cancellation) => ConnectAsync(Uri.UnescapeDataString(server.AbsolutePath), cancellation);
        }
        else if (proxy is { Scheme: not ("http" or "https") })
        {
            var credentials = proxy.UserInfo.Split(':', 2).Select(Uri.UnescapeDataString).ToArray();
            (handler.UseProxy, handler.Proxy) = (true, new WebProxy(WithoutCredentials(proxy))
            {
                Credentials = proxy.UserInfo.Length == 0 ? null : new NetworkCredential(credentials[0], credentials.ElementAtOrDefault(1)),
            });
        }
        else if (proxy is not null && server.Scheme == Uri.UriSchemeHttps)
        {
            _tunnels = new HttpMessageInvoker(new ServerHandler(proxy, null, tls));
            handler.ConnectCallback = (_, cancellation) => OpenTunnelAsync(_tunnels, proxy, server, cancellation);
        }
        else if (proxy is not null)
        {
            (handler.UseProxy, handler.Proxy) = (true, new WebProxy(AsPlainHttp(WithoutCredentials(proxy))));
            _proxyCredentials = Credentials.Basic(Uri.UnescapeDataString(proxy.UserInfo));
            peer = proxy;
        }

        if (peer.Scheme == Uri.UriSchemeHttps)
        {
            handler.PlaintextStreamFilter = (context, cancellation) =>
                tls.AuthenticateAsync(context.PlaintextStream, peer.IdnHost, cancellation);
        }
    }

    /// <summary>Returns the scheme, host and port of an address.</summary>
    public static Uri WithoutCredentials(Uri url) => new(url.GetComponents(UriComponents.SchemeAndServer, UriFormat.UriEscaped));

    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var url = request.RequestUri!;
        request.Headers.Host ??= url.IsDefaultPort ? HostOf(url) : $"{HostOf(url)}:{url.Port}";
        request.Headers.ProxyAuthorization ??= _proxyCredentials;
        request.RequestUri = AsPlainHttp(url);
        return base.SendAsync(request, cancellationToken);
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        if (disposing)
        {
            _tunnels?.Dispose();
        }
    }

    private static Uri AsPlainHttp(Uri url) => new UriBuilder(url) { Scheme = Uri.UriSchemeHttp, Port = url.Port }.Uri;

    private static string HostOf(Uri url) => url.HostNameType is UriHostNameType.IPv6 ? url.Host : url.IdnHost;

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancellation)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (Exception error)
        {
            socket.Dispose();
            // Each system has its own error for a missing socket.
            if (error is SocketException { SocketErrorCode: not SocketError.AccessDenied } && !Path.Exists(path))
            {
                throw new FileNotFoundException("The socket does not exist.");
            }

            throw;
        }
    }

    private static async ValueTask<Stream> OpenTunnelAsync(HttpMessageInvoker client, Uri proxy, Uri server, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Connect, WithoutCredentials(proxy));
        request.Headers.Host = $"{HostOf(server)}:{server.Port}";
        request.Headers.ProxyAuthorization = Credentials.Basic(Uri.UnescapeDataString(proxy.UserInfo));
        var response = await client.SendAsync(request, cancellation);
        if (response.StatusCode is HttpStatusCode.OK)
        {
            return await response.Content.ReadAsStreamAsync(cancellation);
        }

        response.Dispose();
        throw new HttpRequestException($"The proxy refused the connection with {(int)response.StatusCode}.");
    }
}
