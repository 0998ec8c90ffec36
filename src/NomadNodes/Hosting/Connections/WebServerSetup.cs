using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>Configures the host and Kestrel for one port.</summary>
internal static class WebServerSetup
{
    private const string DiagnosticsName = "NomadNodes";

    // The time for requests that do not wait. Blocking queries end immediately when their cluster stops.
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    public static void AddWebServer(this WebApplicationBuilder builder, ListenerOptions listener)
    {
        var (http, tls, refusals) = listener;
        builder.WebHost
            .UseKestrelCore()
            .ConfigureKestrel(kestrel => Configure(kestrel, http, tls))
            .UseSockets(sockets => KestrelSetup.Configure(sockets, hasTls: tls is not null));
        builder.Services
            .Configure<HostOptions>(static host => host.ShutdownTimeout = StopTimeout)
            .AddSingleton(listener)
            .AddSingleton(refusals)
            .AddSingleton<RefusalLog>()
            .AddSingleton<ServerAddress>()
            // With the names of ASP.NET Core, the server's requests would appear in the traces of the service under test.
            .AddSingleton(static _ => new ActivitySource(DiagnosticsName))
            .AddSingleton(static _ => new DiagnosticListener(DiagnosticsName))
            .AddSingleton<IHostLifetime, LifetimeWithoutSignals>()
            .RemoveAll<IConnectionListenerFactory>()
            .AddSingleton<IConnectionListenerFactory>(services =>
            {
                var logs = services.GetRequiredService<ILoggerFactory>();
                ConnectionLimit.Update(http.MaxConnections, logs.CreateLogger("http"));
                var sockets = services.GetRequiredService<IOptions<SocketTransportOptions>>();
                return new LimitedListenerFactory(sockets, http.MaxConnections, logs)
                {
                    MaxPerClient = http.MaxConnectionsPerClient,
                };
            });
    }

    private static void Configure(KestrelServerOptions kestrel, HttpSettings http, ServerTls? tls)
    {
        var listen = KestrelSetup.Configure(kestrel, SettingsCheck.ParseAddress(http.Address)!, http.Port, http.MaxBodyBytes);
        var refusals = listen.ApplicationServices.GetRequiredService<RefusalLog>();
        new BadRequestObserver(refusals).Observe(listen.ApplicationServices.GetRequiredService<DiagnosticListener>());
        if (tls is not null)
        {
            listen.Use(next => connection => HandshakesAt(listen).BeginAsync(connection, next));
            tls.AddTo(listen, refusals);
            listen.Use(next => connection =>
            {
                HandshakesAt(listen).End(connection);
                return next(connection);
            });
        }

        if (http.MaxConnectionsPerClient > 0)
        {
            listen.Use(next =>
            {
                var excess = ActivatorUtilities.CreateInstance<ExcessConnections>(listen.ApplicationServices);
                return connection => excess.InvokeAsync(connection, next);
            });
        }
    }

    private static OpenHandshakes HandshakesAt(ListenOptions listen) =>
        listen.ApplicationServices.GetRequiredService<ClusterSelection>().OfPort.Get<OpenHandshakes>();

    /// <summary>The default lifetime would take SIGINT and SIGTERM from a test's process. The program handles them as Nomad does.</summary>
    private sealed class LifetimeWithoutSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}

/// <param name="Tls">The TLS options, or null for plain HTTP.</param>
/// <param name="Refusals">The list that all ports of the server share.</param>
internal sealed record ListenerOptions(HttpSettings Http, ServerTls? Tls, RefusalList Refusals);

/// <summary>The address of a web server that has started.</summary>
internal sealed class ServerAddress(IServer server, ListenerOptions listener)
{
    /// <summary>Gets the address with the actual port. A test host without a socket has the address of the settings.</summary>
    public Uri Value
    {
        get
        {
            if (server.Features.Get<IServerAddressesFeature>()?.Addresses.SingleOrDefault() is not { } bound)
            {
                return new UriBuilder(Uri.UriSchemeHttp, listener.Http.Address, listener.Http.Port).Uri;
            }

            // For 0.0.0.0, Kestrel reports [::] if the machine has IPv6.
            return IPAddress.Any.Equals(SettingsCheck.ParseAddress(listener.Http.Address))
                ? new UriBuilder(bound) { Host = IPAddress.Any.ToString() }.Uri
                : new Uri(bound);
        }
    }

    /// <summary>Gets the address for local clients. A server on [::] also accepts IPv4, and containers often have no IPv6.</summary>
    public Uri Callable => For("127.0.0.1");

    /// <summary>Gets the address for clients. If the server listens on all addresses, it has the given host name.</summary>
    public Uri For(string host) =>
        IPAddress.TryParse(Value.Host.Trim('[', ']'), out var ip) && (ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any))
            ? new UriBuilder(Value) { Host = host }.Uri
            : Value;
}
