using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using NomadNodes.Errors;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>Loads the certificates that the settings name.</summary>
internal static class TlsSetup
{
    private const string DirectoryKey = "Http:Tls:Directory";

    /// <summary>Fills a folder that is missing or empty first. Returns null if the settings contain no certificate.</summary>
    /// <exception cref="SettingsException">A file cannot be written or read, or has the wrong content.</exception>
    public static ServerTls? LoadOrNull(ServerSettings settings)
    {
        if (TlsFolder.Of(settings) is { } files)
        {
            Prepare(files);
        }

        return LoadOrNull(TlsFolder.Resolve(settings));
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
            : Read(KeyOf(settings, "Http:Tls:KeyFile"), settings.KeyFile, _ => ProbeCertificate.Create(server));
        return SslStreamCertificateContext.Create(client, chain, offline: true);
    }

    /// <summary>Returns the server's certificate and its intermediate certificates, without the key.</summary>
    /// <exception cref="SettingsException">The file cannot be read or has the wrong content.</exception>
    public static X509Certificate2Collection LoadChain(TlsSettings settings) =>
        Read(KeyOf(settings, "Http:Tls:CertFile"), settings.CertFile, Certificates);

    /// <summary>Gets the setting with which the user has named a file.</summary>
    public static string KeyOf(TlsSettings settings, string fileKey) => settings.Directory.Length > 0 ? DirectoryKey : fileKey;

    private static void Prepare(TlsFolder files)
    {
        try
        {
            EmptyFolder.Fill(files.Folder, () => NewCertificates.Create(files));
        }
        catch (Exception error) when (IsFileError(error))
        {
            var cause = ServerUser.Explain(error, neededRight: "read and write the folder");
            throw new SettingsException([$"{DirectoryKey}: the certificates cannot be created in '{files.Folder}': {cause}"]);
        }

        if (files.FindMissingServerFiles() is [_, ..] missing)
        {
            throw new SettingsException(
            [
                $"{DirectoryKey}: '{files.Folder}' lacks {string.Join(", ", missing.Select(Path.GetFileName))}. "
                    + "Add what is missing, or name a new or empty folder, in which the server creates all certificates.",
            ]);
        }
    }

    private static ServerTls? LoadOrNull(TlsSettings settings)
    {
        if (settings.CertFile.Length == 0)
        {
            return null;
        }

        var (server, chain) = LoadServer(settings);
        if (!TrustAnchors.Allows(server, TrustAnchors.ServerUsage))
        {
            var key = KeyOf(settings, "Http:Tls:CertFile");
            throw new SettingsException(
                [$"{key}: '{settings.CertFile}' is not for servers. Use one with the extended key usage serverAuth."]);
        }

        return new ServerTls(
            SslStreamCertificateContext.Create(server, chain, offline: true), settings.VerifyClient ? LoadAnchors(settings) : null);
    }

    private static (X509Certificate2 Certificate, X509Certificate2Collection Chain) LoadServer(TlsSettings settings)
    {
        var chain = LoadChain(settings);
        return (Read(KeyOf(settings, "Http:Tls:KeyFile"), settings.KeyFile, key => PemCertificate.Load(settings.CertFile, key)), chain);
    }

    private static TrustAnchors LoadAnchors(TlsSettings settings) =>
        new(Read(KeyOf(settings, "Http:Tls:CaFile"), settings.CaFile, Certificates));

    private static bool IsFileError(Exception error) =>
        error is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;

    private static X509Certificate2Collection Certificates(string file) => PemCertificate.LoadAll(file) is { Count: > 0 } certificates
        ? certificates
        : throw new CryptographicException("the file does not contain a certificate");

    private static T Read<T>(string key, string file, Func<string, T> read)
    {
        try
        {
            return read(file);
        }
        catch (Exception error) when (IsFileError(error))
        {
            throw new SettingsException([$"{key}: '{file}' cannot be used: {ServerUser.Explain(error, neededRight: "read the file")}"]);
        }
    }
}
