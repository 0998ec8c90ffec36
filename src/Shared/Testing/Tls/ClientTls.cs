using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>Makes TLS connections with the variables of the <c>nomad</c> command.</summary>
internal sealed class ClientTls
{
    /// <summary>A server that refuses a client's certificate may only close the connection, so no error names the cause.</summary>
    public const string CertificateAdvice =
        "If the server verifies clients, set NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY to a client certificate that it trusts.";

    private readonly TlsVariables _variables;
    private readonly SslStreamCertificateContext? _certificate;
    private readonly TrustAnchors? _anchors;

    /// <exception cref="AuthenticationException">A file cannot be used. The message is for the user.</exception>
    public ClientTls(TlsVariables variables)
    {
        _variables = variables;
        if (variables is { ClientCertFile.Length: > 0, ClientKeyFile: "" })
        {
            throw new AuthenticationException(
                "NOMAD_CLIENT_CERT needs NOMAD_CLIENT_KEY. Set it to the file of the certificate's private key.");
        }

        try
        {
            _certificate = variables.ClientCertFile.Length == 0 ? null : SslStreamCertificateContext.Create(
                PemCertificate.Load(variables.ClientCertFile, variables.ClientKeyFile),
                PemCertificate.LoadAll(variables.ClientCertFile),
                offline: true);
            _anchors = FindCaFiles(variables) is { } files ? new TrustAnchors(PemCertificate.LoadAll(files)) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new AuthenticationException(
                $"{(variables.CaPath.Length > 0 ? "NOMAD_CAPATH, " : "")}NOMAD_CACERT, NOMAD_CLIENT_CERT or NOMAD_CLIENT_KEY names a "
                    + $"file that cannot be read: {error.Message}");
        }
    }

    private ClientTls(TlsVariables variables, SslStreamCertificateContext? certificate) =>
        (_variables, _certificate) = (variables, certificate);

    /// <summary>Creates a client that accepts each certificate of its server.</summary>
    /// <param name="certificate">The certificate of the client, or null.</param>
    public static ClientTls WithoutVerification(SslStreamCertificateContext? certificate) =>
        new(new TlsVariables { SkipVerify = true }, certificate);

    /// <summary>Performs the handshake on a connection. <c>NOMAD_TLS_SERVER_NAME</c> takes precedence over the host.</summary>
    /// <exception cref="AuthenticationException">The handshake has failed. The message is for the user.</exception>
    public async ValueTask<Stream> AuthenticateAsync(Stream connection, string host, CancellationToken cancellation)
    {
        string? problem = null;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = _variables.ServerName.Length > 0 ? _variables.ServerName : host,
            ClientCertificateContext = _certificate,
            CertificateChainPolicy = TrustAnchors.CreateOfflinePolicy(),
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
                _variables.SkipVerify || (problem = FindProblem(certificate as X509Certificate2, chain, errors)) is null,
        };
        var stream = new SslStream(connection);
        try
        {
            await stream.AuthenticateAsClientAsync(options, cancellation);
            return stream;
        }
        catch (Exception error)
        {
            await stream.DisposeAsync();
            if (error is AuthenticationException)
            {
                throw new AuthenticationException(problem ?? DescribeFailure(error));
            }

            throw;
        }
    }

    private static string DescribeFailure(Exception error) =>
        $"{error.GetBaseException().Message.TrimEnd('.')}. If the server has no TLS, begin its address with http://. {CertificateAdvice}";

    /// <summary>
    /// Nomad: the path applies only where there is no file. It can be a file, too, and an empty directory means that nothing is trusted.
    /// </summary>
    /// <returns>Null if the certificates of the machine apply.</returns>
    private static string[]? FindCaFiles(TlsVariables variables)
    {
        var path = variables.CaFile.Length > 0 ? variables.CaFile : variables.CaPath;
        if (path.Length == 0)
        {
            return null;
        }

        return variables.CaFile.Length == 0 && Directory.Exists(path) ? Directory.GetFiles(path, "*", SearchOption.AllDirectories) : [path];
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
                $"Its certificate does not lead to one in {(_variables.CaFile.Length > 0 ? "NOMAD_CACERT" : "NOMAD_CAPATH")}. "
                    + $"Add the certificate of its issuer, {certificate.Issuer}, in PEM format.",
            _ when _anchors is null && errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors) => "Its certificate is not trusted. "
                + "Set NOMAD_CACERT to the file of the certificate authority that signed the server's certificate.",
            _ when errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) => "Its certificate is for another name. "
                + "Set NOMAD_TLS_SERVER_NAME to a name in the server's certificate, such as server.global.nomad.",
            _ => null,
        };
    }
}
