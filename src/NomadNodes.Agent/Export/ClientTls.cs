using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>Makes TLS connections with the variables of the <c>nomad</c> command.</summary>
internal sealed class ClientTls
{
    private readonly ExportOptions _options;
    private readonly SslStreamCertificateContext? _certificate;
    private readonly TrustAnchors? _anchors;

    /// <exception cref="ExportException">A file cannot be used.</exception>
    public ClientTls(ExportOptions options)
    {
        _options = options;
        if (options is { ClientCertFile.Length: > 0, ClientKeyFile: "" })
        {
            throw new ExportException("NOMAD_CLIENT_CERT needs NOMAD_CLIENT_KEY. Set it to the file of the certificate's private key.");
        }

        try
        {
            _certificate = options.ClientCertFile.Length == 0 ? null : SslStreamCertificateContext.Create(
                PemCertificate.Load(options.ClientCertFile, options.ClientKeyFile),
                PemCertificate.LoadAll(options.ClientCertFile),
                offline: true);
            _anchors = FindCaFiles(options) is { Length: > 0 } files ? new TrustAnchors(PemCertificate.LoadAll(files)) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new ExportException(
                $"{(options.CaDirectory.Length > 0 ? "NOMAD_CAPATH, " : "")}NOMAD_CACERT, NOMAD_CLIENT_CERT or NOMAD_CLIENT_KEY names a "
                    + $"file that cannot be read: {error.Message}");
        }
    }

    /// <summary>Performs the handshake on a connection.</summary>
    /// <param name="host">The host of the address. <c>NOMAD_TLS_SERVER_NAME</c> takes precedence.</param>
    /// <exception cref="AuthenticationException">The handshake has failed. The message is for the user.</exception>
    public async ValueTask<Stream> AuthenticateAsync(Stream connection, string host, CancellationToken cancellation)
    {
        string? problem = null;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = _options.TlsServerName.Length > 0 ? _options.TlsServerName : host,
            ClientCertificateContext = _certificate,
            CertificateChainPolicy = TrustAnchors.CreateOfflinePolicy(),
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                _options.SkipVerify || (problem = FindProblem(certificate as X509Certificate2, chain, errors)) is null,
        };
        var stream = new SslStream(connection);
        try
        {
            await stream.AuthenticateAsClientAsync(options, cancellation);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync();
            if (problem is not null)
            {
                throw new AuthenticationException(problem);
            }

            throw;
        }
    }

    /// <summary>Go's clients use the directory only where there is no file.</summary>
    private static string[] FindCaFiles(ExportOptions options)
    {
        if (options.CaFile.Length > 0)
        {
            return [options.CaFile];
        }

        return options.CaDirectory.Length > 0 ? Directory.GetFiles(options.CaDirectory, "*", SearchOption.AllDirectories) : [];
    }

    private string? FindProblem(X509Certificate2? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (certificate is null || chain is null)
        {
            return "It has sent no certificate.";
        }

        var status = _anchors?.Validate(certificate, chain.ChainPolicy.ExtraStore, TrustAnchors.ServerUsage)
            ?? chain.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, (all, one) => all | one.Status);
        return status switch
        {
            X509ChainStatusFlags.NotTimeValid => "Its certificate, or that of an authority, has expired or is not valid yet.",
            X509ChainStatusFlags.NotValidForUsage => "Its certificate is not for servers: the extended key usage lacks serverAuth.",
            not X509ChainStatusFlags.NoError when _anchors is not null =>
                $"Its certificate does not lead to one in {(_options.CaFile.Length > 0 ? "NOMAD_CACERT" : "NOMAD_CAPATH")}. "
                    + $"Add the certificate of its issuer, {certificate.Issuer}, in PEM format.",
            _ when _anchors is null && errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors) => "Its certificate is not trusted. "
                + "Set NOMAD_CACERT to the file of the certificate authority that signed the server's certificate.",
            _ when errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) => "Its certificate is for another name. "
                + "Set NOMAD_TLS_SERVER_NAME to a name in the server's certificate, such as server.global.nomad.",
            _ => null,
        };
    }
}
