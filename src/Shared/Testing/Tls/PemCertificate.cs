using System.Security.Cryptography.X509Certificates;

namespace NomadNodes.Http;

/// <summary>Loads certificates and private keys from PEM files, for use in TLS.</summary>
internal static class PemCertificate
{
    /// <summary>Loads the first certificate of a file, with its private key.</summary>
    public static X509Certificate2 Load(string certificateFile, string keyFile) =>
        ForTls(X509Certificate2.CreateFromPemFile(certificateFile, keyFile));

    /// <summary>Loads all certificates of the files, without keys.</summary>
    public static X509Certificate2Collection LoadAll(params string[] files)
    {
        var certificates = new X509Certificate2Collection();
        foreach (var file in files)
        {
            certificates.ImportFromPemFile(file);
        }

        return certificates;
    }

    /// <summary>Prepares a certificate whose key exists only in memory. TLS on Windows does not accept such a key.</summary>
    public static X509Certificate2 ForTls(X509Certificate2 certificate) =>
        OperatingSystem.IsWindows() ? ImportKey(certificate) : certificate;

    /// <summary>Returns a copy with a key that the operating system has imported, and disposes the certificate.</summary>
    internal static X509Certificate2 ImportKey(X509Certificate2 certificate)
    {
        using (certificate)
        {
            // ProbeCertificate exports the server's key again. Windows forbids that without the flag, and Linux ignores the flag.
            return X509CertificateLoader.LoadPkcs12(
                certificate.Export(X509ContentType.Pkcs12), password: null, X509KeyStorageFlags.Exportable);
        }
    }
}
