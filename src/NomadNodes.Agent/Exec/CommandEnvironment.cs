using NomadNodes.Acl;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Cli.Exec;

/// <summary>Points the variables of Nomad's clients at a server. The inherited ones describe another cluster.</summary>
internal static class CommandEnvironment
{
    private static readonly string[] TlsNames =
        ["NOMAD_CACERT", "NOMAD_CAPATH", "NOMAD_CLIENT_CERT", "NOMAD_CLIENT_KEY", "NOMAD_TLS_SERVER_NAME", "NOMAD_SKIP_VERIFY"];

    /// <summary>Returns the changes of the environment. Null removes a variable.</summary>
    /// <exception cref="SettingsException">The server verifies clients, and its folder has no certificate for one.</exception>
    public static async Task<Dictionary<string, string?>> CreateAsync(ServerApp server)
    {
        var address = server.Cluster.Get<ServerAddress>().Callable;
        var changes = new Dictionary<string, string?>
        {
            ["NOMAD_ADDR"] = address.GetLeftPart(UriPartial.Authority),
            // With these two, a fixture knows that it must use this server. The prefix NOMADNODES_ is for settings only.
            ["NOMAD_EMULATOR_ADDR"] = address.GetLeftPart(UriPartial.Authority),
            ["NOMAD_EMULATOR_TOKEN"] = server.Settings.Control.Token is { Length: > 0 } token ? token : null,
            ["NOMAD_REGION"] = server.Settings.Agent.Region,
            ["NOMAD_TOKEN"] = server.Settings.Acl.Enabled ? await FindTokenAsync(server.Cluster) : null,
            ["NOMAD_HTTP_AUTH"] = null,
            // Programs read only one of these names, so a new one must not hide the list of the other.
            ["no_proxy"] = AppendHost(Inherited("no_proxy") ?? Inherited("NO_PROXY"), address.IdnHost),
            ["NO_PROXY"] = AppendHost(Inherited("NO_PROXY") ?? Inherited("no_proxy"), address.IdnHost),
        };
        if (Inherited("NOMAD_NAMESPACE") is { } name && server.Cluster.Store.Current.Namespaces.Find(new TextKey(name)) is null)
        {
            changes["NOMAD_NAMESPACE"] = null;
        }

        if (FindTlsVariables(server.Settings, address) is { } tls)
        {
            foreach (var tlsName in TlsNames)
            {
                changes[tlsName] = tls.GetValueOrDefault(tlsName);
            }
        }

        return changes;
    }

    /// <summary>Gets the names of the inherited variables that the changes remove.</summary>
    public static List<string> RemovedBy(Dictionary<string, string?> changes) =>
        [.. changes.Keys.Where(name => changes[name] is null && Inherited(name) is not null).Order(StringComparer.Ordinal)];

    /// <summary>Returns null for a server with the user's own files, because only the user knows what its clients need.</summary>
    private static OrderedDictionary<string, string>? FindTlsVariables(ServerSettings settings, Uri address)
    {
        if (TlsFolder.Of(settings) is not { } files)
        {
            return address.Scheme == Uri.UriSchemeHttps ? null : [];
        }

        if (settings.Http.Tls.VerifyClient && files.FindMissingClientFiles() is [_, ..] missing)
        {
            throw new SettingsException(
            [
                $"Http:Tls:Directory: '{files.Folder}' lacks {string.Join(", ", missing.Select(Path.GetFileName))}. With "
                    + "Http:Tls:VerifyClient, the command needs a client's certificate and key, as from nomad tls cert create -cli."
                    + settings.Variables.NoteFor("Http:Tls:Directory", "Http:Tls:VerifyClient"),
            ]);
        }

        return files.ClientVariables(address);
    }

    private static string? Inherited(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static string AppendHost(string? hosts, string host) => hosts switch
    {
        null => host,
        // For curl and Python, the asterisk means all hosts only if it stands alone.
        "*" => hosts,
        _ => $"{hosts},{host}",
    };

    /// <summary>Gets the secret of a management token of the seed, or else that of a bootstrap. Returns null if there is neither.</summary>
    private static async Task<string?> FindTokenAsync(Cluster cluster)
    {
        var token = Tables.RecordsOf(cluster.Store.Current.Acl.Tokens)
            .FirstOrDefault(token => token is { IsManagement: true, ExpirationTime.IsZero: true });
        return token is not null || (await cluster.Get<AclBootstrap>().RunAsync(secret: "")).Succeeded(out token, out _)
            ? token.SecretID
            : null;
    }
}
