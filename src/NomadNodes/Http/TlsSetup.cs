using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>Loads the certificates that the settings name.</summary>
internal static class TlsSetup
{
    /// <summary>Returns null if the settings contain no certificate.</summary>
    /// <exception cref="SettingsException">A file cannot be read or has the wrong content.</exception>
    public static ServerTls? LoadOrNull(TlsSettings settings)
    {
        if (settings.CertFile.Length == 0)
        {
            return null;
        }

        var (server, chain) = LoadServer(settings);
        if (!TrustAnchors.Allows(server, TrustAnchors.ServerUsage))
        {
            throw new SettingsException(
                [$"Http:Tls:CertFile: '{settings.CertFile}' is not for servers. Use one with the extended key usage serverAuth."]);
        }

        return new ServerTls(
            SslStreamCertificateContext.Create(server, chain, offline: true), settings.VerifyClient ? LoadAnchors(settings) : null);
    }

    /// <summary>Returns a client certificate that a server with these settings accepts, or null if it does not need one.</summary>
    /// <exception cref="SettingsException">A file cannot be read or has the wrong content.</exception>
    public static SslStreamCertificateContext? LoadForProbeOrNull(TlsSettings settings)
    {
        if (settings.CertFile.Length == 0 || !settings.VerifyClient)
        {
            return null;
        }

        var (server, chain) = LoadServer(settings);
        var client = LoadAnchors(settings).Validate(server, chain, TrustAnchors.ClientUsage) is X509ChainStatusFlags.NoError
            ? server
            : Read("Http:Tls:KeyFile", settings.KeyFile, _ => ProbeCertificate.Create(server));
        return SslStreamCertificateContext.Create(client, chain, offline: true);
    }

    /// <summary>Returns the server's certificate and its intermediate certificates, without the key.</summary>
    /// <exception cref="SettingsException">The file cannot be read or has the wrong content.</exception>
    public static X509Certificate2Collection LoadChain(TlsSettings settings) => Read("Http:Tls:CertFile", settings.CertFile, Certificates);

    private static (X509Certificate2 Certificate, X509Certificate2Collection Chain) LoadServer(TlsSettings settings)
    {
        var chain = LoadChain(settings);
        return (Read("Http:Tls:KeyFile", settings.KeyFile, key => PemCertificate.Load(settings.CertFile, key)), chain);
    }

    private static TrustAnchors LoadAnchors(TlsSettings settings) => new(Read("Http:Tls:CaFile", settings.CaFile, Certificates));

    private static X509Certificate2Collection Certificates(string file) => PemCertificate.LoadAll(file) is { Count: > 0 } certificates
        ? certificates
        : throw new CryptographicException("the file does not contain a certificate");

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
