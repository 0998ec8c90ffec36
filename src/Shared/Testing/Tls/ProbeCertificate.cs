using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>
/// The client certificate of <c>nomadnodes probe</c> and of the fixture, because a server's own certificate may not be valid for clients.
/// It has the server's key, so the handshake proves that the client can read the server's key file.
/// </summary>
internal static class ProbeCertificate
{
    private const string Subject = "CN=nomadnodes probe";

    /// <param name="server">The server's certificate with its private key.</param>
    public static X509Certificate2 Create(X509Certificate2 server)
    {
        using var rsa = server.GetRSAPrivateKey();
        using var ecdsa = server.GetECDsaPrivateKey();
        var request = rsa is not null
            ? new CertificateRequest(Subject, rsa, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            : new CertificateRequest(
                Subject, ecdsa ?? throw new CryptographicException("the key is neither RSA nor ECDSA"), HashAlgorithmName.SHA256);
        return PemCertificate.ForTls(request.CreateSelfSigned(server.NotBefore, server.NotAfter));
    }

    /// <summary>Gets whether a client's certificate was created for this server.</summary>
    public static bool IsOf(X509Certificate2 server, X509Certificate2 client) => client.Subject == Subject
        && client.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(server.PublicKey.ExportSubjectPublicKeyInfo());
}
