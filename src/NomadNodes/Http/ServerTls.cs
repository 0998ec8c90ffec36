using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;

namespace NomadNodes.Http;

/// <summary>Performs the TLS handshakes of a server.</summary>
/// <param name="own">The server's certificate with its chain.</param>
/// <param name="clientAnchors">The certificates that those of clients must lead to, or null if clients need none.</param>
internal sealed class ServerTls(SslStreamCertificateContext own, TrustAnchors? clientAnchors)
{
    public void AddTo(ListenOptions listen)
    {
        // With HttpsConnectionAdapterOptions, Kestrel would build the server's chain itself, and download its issuers.
        listen.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(CreateOptions()) });
    }

    private SslServerAuthenticationOptions CreateOptions()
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
            options.RemoteCertificateValidationCallback = (_, client, sent, _) => Accepts(clientAnchors, client as X509Certificate2, sent);
        }

        return options;
    }

    private bool Accepts(TrustAnchors anchors, X509Certificate2? client, X509Chain? sent) => client is not null
        && (ProbeCertificate.IsOf(own.TargetCertificate, client)
            || anchors.Validate(client, sent?.ChainPolicy.ExtraStore, TrustAnchors.ClientUsage) is X509ChainStatusFlags.NoError);
}
