using System.Buffers;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace NomadNodes.Http;

/// <summary>Performs the TLS handshakes of a server.</summary>
/// <param name="own">The server's certificate with its chain.</param>
/// <param name="clientAnchors">The certificates that those of clients must lead to, or null if clients need none.</param>
internal sealed class ServerTls(SslStreamCertificateContext own, TrustAnchors? clientAnchors)
{
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(10);

    public void AddTo(ListenOptions listen, RefusalLog log)
    {
        listen.Use(next => connection => ReportPlainHttpAsync(connection, next, log));
        // With HttpsConnectionAdapterOptions, Kestrel would build the server's chain itself, and download its issuers.
        listen.UseHttps(new TlsHandshakeCallbackOptions
        {
            OnConnection = _ => ValueTask.FromResult(CreateOptions(log)),
            HandshakeTimeout = HandshakeTimeout,
        });
        listen.Use(next => connection => ServeBeforeCloseAsync(connection, next));
    }

    // Nomad: a write is applied even if its client closes the connection at once. A handshake of TLS 1.3 can read the first request with
    // its own last message, so the end of the connection can be known before HTTP begins. Kestrel 11 would then drop that request.
    private static Task ServeBeforeCloseAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var closed = connection.ConnectionClosed;
        // The source is not disposed, because it must also report a close that follows the end of HTTP.
        var reportedClose = new CancellationTokenSource();
        connection.ConnectionClosed = reportedClose.Token;
        var serving = next(connection);
        closed.Register(reportedClose.Cancel);
        return serving;
    }

    private static async Task ReportPlainHttpAsync(ConnectionContext connection, ConnectionDelegate next, RefusalLog log)
    {
        ReadOnlySequence<byte> received;
        try
        {
            using var timeout = new CancellationTokenSource(HandshakeTimeout);
            received = (await connection.Transport.Input.ReadAsync(timeout.Token)).Buffer;
        }
        catch (Exception error) when (error is OperationCanceledException or IOException)
        {
            // Kestrel also closes a connection whose handshake does not arrive.
            return;
        }

        // A request begins with its method, and a handshake with the byte 22.
        if (received.FirstSpan is [>= (byte)'A' and <= (byte)'Z', ..])
        {
            log.Report(Refusal.PlainHttp);
            return;
        }

        connection.Transport.Input.AdvanceTo(received.Start);
        await next(connection);
    }

    private SslServerAuthenticationOptions CreateOptions(RefusalLog log)
    {
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = own,
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            CertificateChainPolicy = TrustAnchors.CreateOfflinePolicy(),
        };
        if (clientAnchors is not null)
        {
            options.ClientCertificateRequired = true;
            // A resumed session has the client's certificate without the intermediate ones, so the validation would fail.
            options.AllowTlsResume = false;
            options.RemoteCertificateValidationCallback = (_, client, sent, _) =>
            {
                var refusal = FindRefusal(clientAnchors, client as X509Certificate2, sent);
                if (refusal is not null)
                {
                    log.Report(refusal);
                }

                return refusal is null;
            };
        }

        return options;
    }

    private Refusal? FindRefusal(TrustAnchors anchors, X509Certificate2? client, X509Chain? sent)
    {
        if (client is null)
        {
            return Refusal.MissingCertificate;
        }

        if (ProbeCertificate.IsOf(own.TargetCertificate, client))
        {
            return null;
        }

        return anchors.Validate(client, sent?.ChainPolicy.ExtraStore, TrustAnchors.ClientUsage) switch
        {
            X509ChainStatusFlags.NoError => null,
            X509ChainStatusFlags.NotTimeValid => Refusal.ExpiredCertificate,
            X509ChainStatusFlags.NotValidForUsage => Refusal.CertificateUsage,
            _ => Refusal.UntrustedCertificate,
        };
    }
}
