using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Control;

/// <summary>Makes the TLS connections to a server and to the ports of its clusters. This type is thread-safe.</summary>
internal sealed class LinkTls
{
    private readonly string _serverName;
    private readonly Func<ClientTls> _load;
    private ClientTls? _loaded;

    private LinkTls(Uri server, Func<ClientTls> load) => (_serverName, _load) = (server.IdnHost, load);

    /// <summary>Uses Nomad's variables. Their files are read at the first connection, so that the first call reports an error.</summary>
    public static LinkTls ForOtherServer(Uri server, TlsVariables variables) => new(server, () => new ClientTls(variables));

    /// <summary>
    /// Uses the files of a server in this process. Its certificate is for the names by which the tested service knows it, and can be wrong
    /// on purpose, so it is not verified.
    /// </summary>
    public static LinkTls ForOwnServer(Uri server, TlsSettings settings)
    {
        var tls = new LinkTls(server, () => ClientTls.WithoutVerification(settings.VerifyClient ? CreateCertificate(settings) : null));
        tls.Load();
        return tls;
    }

    /// <summary>Reads the files again at the next connection, because a server that restarts does so, too.</summary>
    public void Forget() => Volatile.Write(ref _loaded, null);

    /// <summary>Opens a connection for <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    /// <param name="peer">The host and the port of the request.</param>
    /// <param name="own">The address of the cluster. For all others, the handler performs its usual handshake and verification.</param>
    /// <param name="cancellationToken">A token that cancels the attempt.</param>
    public async ValueTask<Stream> ConnectAsync(DnsEndPoint peer, Uri own, CancellationToken cancellationToken)
    {
        var isOwn = peer.Port == own.Port && peer.Host.Trim('[', ']').Equals(own.IdnHost, StringComparison.OrdinalIgnoreCase);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(peer, cancellationToken);
            var connection = new NetworkStream(socket, ownsSocket: true);
            // A cluster's port has the server's certificate, also if its address has another name of the host.
            return isOwn ? await Load().AuthenticateAsync(connection, _serverName, cancellationToken) : connection;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static SslStreamCertificateContext CreateCertificate(TlsSettings settings)
    {
        using var server = PemCertificate.Load(settings.CertFile, settings.KeyFile);
        return SslStreamCertificateContext.Create(ProbeCertificate.Create(server), additionalCertificates: null, offline: true);
    }

    private ClientTls Load() => LazyInitializer.EnsureInitialized(ref _loaded, _load);
}
