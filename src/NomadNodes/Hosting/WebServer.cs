using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>Kestrel on one port. It runs without the generic host, whose services would take a seventh of the start.</summary>
internal sealed class WebServer : IAsyncDisposable
{
    // The time for requests that do not wait. Blocking queries end immediately when their cluster stops.
    internal static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly KestrelServer _kestrel;

    private WebServer(KestrelServer kestrel)
    {
        _kestrel = kestrel;
        Address = new Uri(kestrel.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single());
    }

    /// <summary>Gets the address, including the actual port.</summary>
    public Uri Address { get; }

    /// <summary>Begins to listen.</summary>
    /// <exception cref="IOException">The port is in use.</exception>
    /// <exception cref="System.Net.Sockets.SocketException">The address or the port is not allowed.</exception>
    public static async Task<WebServer> StartAsync(
        HttpSettings http, HttpsConnectionAdapterOptions? tls, ServerServices services, RequestDelegate handler)
    {
        var log = services.Log.Factory;
        var options = new KestrelServerOptions { ApplicationServices = tls is null ? services : services.Container };
        KestrelSetup.Configure(options, SettingsCheck.ParseAddress(http.Address)!, http.Port, http.MaxBodyBytes, tls);
        var maxConnections = ConnectionLimit.Of(http.MaxConnections, log.CreateLogger("http"));
        var sockets = new SocketTransportOptions();
        KestrelSetup.Configure(sockets);
        var kestrel = new KestrelServer(Options.Create(options), new LimitedListenerFactory(Options.Create(sockets), maxConnections, log), log);
        // If this fails, Kestrel disposes itself.
        await kestrel.StartAsync(new Application(handler, services), CancellationToken.None);
        return new WebServer(kestrel);
    }

    /// <summary>Gets the address for clients. If the server listens on all addresses, it has the given host name.</summary>
    public Uri AddressFor(string host) =>
        IPAddress.TryParse(Address.Host.Trim('[', ']'), out var ip) && (ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any))
            ? new UriBuilder(Address) { Host = host }.Uri
            : Address;

    public async ValueTask DisposeAsync()
    {
        using var timeout = new CancellationTokenSource(StopTimeout);
        await _kestrel.StopAsync(timeout.Token);
        _kestrel.Dispose();
    }

    private sealed class Application(RequestDelegate handler, ServerServices services) : IHttpApplication<HttpContext>
    {
        public HttpContext CreateContext(IFeatureCollection contextFeatures) =>
            new DefaultHttpContext(contextFeatures) { ServiceScopeFactory = services };

        public Task ProcessRequestAsync(HttpContext context) => handler(context);

        public void DisposeContext(HttpContext context, Exception? exception)
        {
            // A context has nothing to release.
        }
    }
}
