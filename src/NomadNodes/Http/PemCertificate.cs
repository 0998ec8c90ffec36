using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>Loads a certificate and its private key from PEM files, for use in TLS.</summary>
internal static class PemCertificate
{
    public static X509Certificate2 Load(string certificateFile, string keyFile)
    {
        var certificate = X509Certificate2.CreateFromPemFile(certificateFile, keyFile);
        // The key of a PEM file exists only in memory, and TLS on Windows does not accept such a key.
        return OperatingSystem.IsWindows() ? ImportKey(certificate) : certificate;
    }

    /// <summary>Returns a copy with a key that the operating system has imported, and disposes the certificate.</summary>
    internal static X509Certificate2 ImportKey(X509Certificate2 certificate)
    {
        using (certificate)
        {
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
        }
    }
}
