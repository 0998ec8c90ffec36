using System.Net.Security;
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

        var (server, chain) = LoadServer(settings);
        if (!TrustAnchors.Allows(server, TrustAnchors.ServerUsage))
        {
            throw new SettingsException(
                [$"Http:Tls:CertFile: '{settings.CertFile}' is not for servers. Use one with the extended key usage serverAuth."]);
        }

        var options = new HttpsConnectionAdapterOptions
        {
            ServerCertificate = server,
            ServerCertificateChain = chain,
            SslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
        };
        if (!settings.VerifyClient)
        {
            return options;
        }

        var anchors = LoadAnchors(settings);
        options.ClientCertificateMode = ClientCertificateMode.RequireCertificate;
        options.ClientCertificateValidation = (client, sent, _) =>
            ProbeCertificate.IsOf(server, client) || IsClient(anchors, client, sent?.ChainPolicy.ExtraStore);
        return options;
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
        var client = IsClient(LoadAnchors(settings), server, chain)
            ? server
            : Read("Http:Tls:KeyFile", settings.KeyFile, _ => ProbeCertificate.Create(server));
        return SslStreamCertificateContext.Create(client, chain, offline: true);
    }

    private static bool IsClient(TrustAnchors anchors, X509Certificate2 certificate, X509Certificate2Collection? sent) =>
        anchors.Validate(certificate, sent, TrustAnchors.ClientUsage) is X509ChainStatusFlags.NoError;

    private static (X509Certificate2 Certificate, X509Certificate2Collection Chain) LoadServer(TlsSettings settings)
    {
        var chain = Read("Http:Tls:CertFile", settings.CertFile, Certificates);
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
