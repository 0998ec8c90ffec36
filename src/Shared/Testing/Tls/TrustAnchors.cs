using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>
/// Validates the certificate of a peer as Nomad does: every certificate of the CA file is trusted. .NET's own validation trusts only
/// self-signed roots. The certificates of the machine are not trusted.
/// </summary>
/// <param name="anchors">The certificates of the CA file.</param>
internal sealed class TrustAnchors(X509Certificate2Collection anchors)
{
    public const string ServerUsage = "1.3.6.1.5.5.7.3.1";
    public const string ClientUsage = "1.3.6.1.5.5.7.3.2";

    private const string AnyUsage = "2.5.29.37.0";

    // These concern only the issuer of a certificate, which an anchor does not need.
    private const X509ChainStatusFlags OfIssuer =
        X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot | X509ChainStatusFlags.NotSignatureValid;

    /// <summary>Gets whether a certificate can be used for a purpose. One without extended key usages can be used for all.</summary>
    public static bool Allows(X509Certificate2 certificate, string usage) => certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>()
        .All(extension => extension.EnhancedKeyUsages[usage] is not null || extension.EnhancedKeyUsages[AnyUsage] is not null);

    /// <summary>
    /// Creates the policy of a chain that needs no network. Nomad never requests a URL of a certificate. SslStream builds a chain before it
    /// calls its validation callback, and by default waits up to 15 seconds for the certificate of an unknown issuer.
    /// </summary>
    public static X509ChainPolicy CreateOfflinePolicy() =>
        new() { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };

    /// <summary>Validates the chain from a certificate to the first anchor.</summary>
    /// <param name="certificate">The certificate of the peer.</param>
    /// <param name="sent">The other certificates that the peer has sent.</param>
    /// <param name="usage"><see cref="ServerUsage"/> or <see cref="ClientUsage"/>.</param>
    public X509ChainStatusFlags Validate(X509Certificate2 certificate, X509Certificate2Collection? sent, string usage)
    {
        using var chain = new X509Chain { ChainPolicy = CreateOfflinePolicy() };
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(anchors);
        chain.ChainPolicy.ExtraStore.AddRange(anchors);
        // Another edition of an anchor would lead the chain past that anchor.
        chain.ChainPolicy.ExtraStore.AddRange(sent?.Where(one => !anchors.Any(anchor => IsSameAuthority(anchor, one))).ToArray() ?? []);
        chain.Build(certificate);
        try
        {
            return StatusUpToAnchor(chain, usage);
        }
        finally
        {
            foreach (var element in chain.ChainElements)
            {
                element.Certificate.Dispose();
            }
        }
    }

    private static bool IsSameAuthority(X509Certificate2 one, X509Certificate2 other) =>
        one.Subject == other.Subject && one.GetPublicKey().AsSpan().SequenceEqual(other.GetPublicKey());

    private X509ChainStatusFlags StatusUpToAnchor(X509Chain chain, string usage)
    {
        var status = X509ChainStatusFlags.NoError;
        foreach (var element in chain.ChainElements)
        {
            var own = element.ChainElementStatus.Aggregate(X509ChainStatusFlags.NoError, (all, one) => all | one.Status);
            status |= Allows(element.Certificate, usage) ? X509ChainStatusFlags.NoError : X509ChainStatusFlags.NotValidForUsage;
            if (anchors.Any(anchor => anchor.RawDataMemory.Span.SequenceEqual(element.Certificate.RawDataMemory.Span)))
            {
                // OpenSSL does not check the times of the last certificate of a partial chain.
                var now = chain.ChainPolicy.VerificationTime;
                var isCurrent = now >= element.Certificate.NotBefore && now <= element.Certificate.NotAfter;
                return status | (own & ~OfIssuer) | (isCurrent ? X509ChainStatusFlags.NoError : X509ChainStatusFlags.NotTimeValid);
            }

            status |= own;
        }

        return X509ChainStatusFlags.UntrustedRoot;
    }
}
