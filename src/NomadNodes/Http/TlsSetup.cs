using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>Creates the TLS options from the settings.</summary>
internal static class TlsSetup
{
    /// <summary>Returns null if the settings contain no certificate.</summary>
    /// <exception cref="SettingsException">A file cannot be read or has the wrong content.</exception>
    public static HttpsConnectionAdapterOptions? LoadOrNull(TlsSettings settings)
    {
        if (settings.CertFile.Length == 0)
        {
            return null;
        }

        var chain = Read("Http:Tls:CertFile", settings.CertFile, Certificates);
        var options = new HttpsConnectionAdapterOptions
        {
            ServerCertificate = Read("Http:Tls:KeyFile", settings.KeyFile, key => PemCertificate.Load(settings.CertFile, key)),
            ServerCertificateChain = chain,
            SslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
        };
        if (!settings.VerifyClient)
        {
            return options;
        }

        var roots = Read("Http:Tls:CaFile", settings.CaFile, Certificates);
        options.ClientCertificateMode = ClientCertificateMode.RequireCertificate;
        options.ClientCertificateValidation = (certificate, sent, _) => LeadsTo(roots, certificate, sent);
        return options;
    }

    // Only the root certificates of the settings are trusted, not those of the machine.
    private static bool LeadsTo(X509Certificate2Collection roots, X509Certificate2 certificate, X509Chain? sent)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(roots);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        if (sent is not null)
        {
            chain.ChainPolicy.ExtraStore.AddRange(sent.ChainPolicy.ExtraStore);
        }

        return chain.Build(certificate);
    }

    private static X509Certificate2Collection Certificates(string file)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPemFile(file);
        return certificates.Count > 0 ? certificates : throw new CryptographicException("the file does not contain a certificate");
    }

    private static T Read<T>(string key, string file, Func<string, T> read)
    {
        try
        {
            return read(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new SettingsException([$"{key}: '{file}' cannot be used: {error.Message}"]);
        }
    }
}
