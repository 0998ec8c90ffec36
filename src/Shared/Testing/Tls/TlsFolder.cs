using System.Security.Cryptography.X509Certificates;
using NomadNodes.Settings;

namespace NomadNodes.Http;

/// <summary>The files of <c>Http:Tls:Directory</c>. Nomad: <c>nomad tls</c> gives them these names.</summary>
internal sealed class TlsFolder(string folder, string region)
{
    public string Folder => folder;

    public string CaFile => Path.Combine(folder, "nomad-agent-ca.pem");

    public string ServerCertFile => Path.Combine(folder, $"{region}-server-nomad.pem");

    public string ServerKeyFile => Path.Combine(folder, $"{region}-server-nomad-key.pem");

    public string ClientCertFile => Path.Combine(folder, $"{region}-cli-nomad.pem");

    public string ClientKeyFile => Path.Combine(folder, $"{region}-cli-nomad-key.pem");

    public string ServerName => $"server.{region}.nomad";

    /// <summary>Gets the name that clients expect of a node's agent. The server also responds at the addresses of nodes.</summary>
    public string NodeName => $"client.{region}.nomad";

    public string ClientName => $"cli.{region}.nomad";

    /// <summary>Returns null if the settings name no folder.</summary>
    public static TlsFolder? Of(ServerSettings settings) =>
        settings.Http.Tls.Directory.Length == 0 ? null : new(settings.Http.Tls.Directory, settings.Agent.Region);

    /// <summary>Returns the TLS settings with the paths of the server's files, also if the settings name only their folder.</summary>
    public static TlsSettings Resolve(ServerSettings settings) => Of(settings) is { } files
        ? settings.Http.Tls with { CertFile = files.ServerCertFile, KeyFile = files.ServerKeyFile, CaFile = files.CaFile }
        : settings.Http.Tls;

    public string[] FindMissingServerFiles() => FindMissing(CaFile, ServerCertFile, ServerKeyFile);

    public string[] FindMissingClientFiles() => FindMissing(ClientCertFile, ClientKeyFile);

    /// <summary>Returns the environment variables with which a client of Nomad reaches the server from any working directory.</summary>
    /// <param name="address">The address of the server, which has started.</param>
    public OrderedDictionary<string, string> ClientVariables(Uri address)
    {
        var variables = new OrderedDictionary<string, string> { ["NOMAD_CACERT"] = Path.GetFullPath(CaFile) };
        if (FindMissingClientFiles() is [])
        {
            variables["NOMAD_CLIENT_CERT"] = Path.GetFullPath(ClientCertFile);
            variables["NOMAD_CLIENT_KEY"] = Path.GetFullPath(ClientKeyFile);
        }

        using var server = X509Certificate2.CreateFromPem(File.ReadAllText(ServerCertFile));
        // Go: the common name does not count.
        if (!server.MatchesHostname(address.IdnHost, allowCommonName: false))
        {
            variables["NOMAD_TLS_SERVER_NAME"] = NameIn(server);
        }

        return variables;
    }

    private static string[] FindMissing(params string[] files) => Array.FindAll(files, file => !File.Exists(file));

    // A certificate that another tool has issued can lack the usual name.
    private string NameIn(X509Certificate2 server)
    {
        var names = server.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(extension => extension.EnumerateDnsNames())
            .Where(name => !name.StartsWith('*'))
            .ToList();
        return names.Count == 0 || names.Contains(ServerName) ? ServerName : names[0];
    }
}
