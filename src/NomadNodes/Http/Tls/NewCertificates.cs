using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>Creates a CA, and the certificates of a server and a client. The key of the CA exists only meanwhile.</summary>
internal static class NewCertificates
{
    private const int SerialNumberBytes = 16;

    // The clock of a test can be far from the real time. That of a bubble in Go starts in 2000.
    private static readonly DateTimeOffset NotBefore = new(1999, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset NotAfter = new(2099, 12, 31, 23, 59, 59, TimeSpan.Zero);

    public static NewFile[] Create(TlsFolder files)
    {
        using var caKey = CreateKey();
        using var serverKey = CreateKey();
        using var clientKey = CreateKey();

        // Clients find an issuer by its name, so two CAs must not share one.
        var ca = CreateRequest($"NomadNodes CA {Guid.NewGuid():N}", caKey, isAuthority: true);
        var server = CreateRequest(files.ServerName, serverKey, isAuthority: false);
        // The wildcard is for additional clusters, which have the host NAME.localhost.
        AddNames(server, [files.ServerName, files.NodeName, "localhost", "*.localhost"], [IPAddress.Loopback, IPAddress.IPv6Loopback]);
        AddUsage(server, TrustAnchors.ServerUsage);
        var client = CreateRequest(files.ClientName, clientKey, isAuthority: false);
        AddNames(client, [files.ClientName], []);
        AddUsage(client, TrustAnchors.ClientUsage);

        return
        [
            FileOf(files.CaFile, Sign(ca, ca, caKey), isSecret: false),
            FileOf(files.ServerCertFile, Sign(server, ca, caKey), isSecret: false),
            FileOf(files.ServerKeyFile, serverKey.ExportECPrivateKeyPem(), isSecret: true),
            FileOf(files.ClientCertFile, Sign(client, ca, caKey), isSecret: false),
            FileOf(files.ClientKeyFile, clientKey.ExportECPrivateKeyPem(), isSecret: true),
        ];
    }

    // Nomad: the keys of nomad tls have this curve.
    private static ECDsa CreateKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    // The strict checks of OpenSSL, which Python 3.13 turns on, require the key usage and both key identifiers.
    private static CertificateRequest CreateRequest(string name, ECDsa key, bool isAuthority)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddCommonName(name);
        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        var usage = isAuthority ? X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign : X509KeyUsageFlags.DigitalSignature;
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(isAuthority, hasPathLengthConstraint: false, pathLengthConstraint: 0, critical: true));
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(IdentifierOf(request));
        return request;
    }

    private static X509SubjectKeyIdentifierExtension IdentifierOf(CertificateRequest request) => new(request.PublicKey, critical: false);

    private static void AddNames(CertificateRequest request, List<string> hosts, List<IPAddress> addresses)
    {
        var names = new SubjectAlternativeNameBuilder();
        hosts.ForEach(names.AddDnsName);
        addresses.ForEach(names.AddIpAddress);
        request.CertificateExtensions.Add(names.Build());
    }

    private static void AddUsage(CertificateRequest request, string usage) =>
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension([new Oid(usage)], critical: false));

    private static string Sign(CertificateRequest request, CertificateRequest issuer, ECDsa issuerKey)
    {
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(IdentifierOf(issuer)));
        using var certificate = request.Create(
            issuer.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuerKey),
            NotBefore,
            NotAfter,
            RandomNumberGenerator.GetBytes(SerialNumberBytes));
        return certificate.ExportCertificatePem();
    }

    // With the line break, users can concatenate the files.
    private static NewFile FileOf(string path, string pem, bool isSecret) => new(Path.GetFileName(path), pem + "\n", isSecret);
}
