namespace NomadNodes.Http;

/// <summary>The environment variables with which Nomad's clients configure TLS. A variable that is not set is an empty string.</summary>
internal sealed record TlsVariables
{
    /// <summary>Gets the path of a PEM file with trusted certificates.</summary>
    public string CaFile { get; init; } = "";

    /// <summary>Gets the path of a directory with trusted certificates. Without it and the file, those of the machine apply.</summary>
    public string CaPath { get; init; } = "";

    /// <summary>Gets the name in the server's certificate, which takes the place of the address's host.</summary>
    public string ServerName { get; init; } = "";

    public string ClientCertFile { get; init; } = "";

    public string ClientKeyFile { get; init; } = "";

    public bool SkipVerify { get; init; }

    public static TlsVariables Read(Func<string, string?> environment) => new()
    {
        CaFile = environment("NOMAD_CACERT") ?? "",
        CaPath = environment("NOMAD_CAPATH") ?? "",
        ServerName = environment("NOMAD_TLS_SERVER_NAME") ?? "",
        ClientCertFile = environment("NOMAD_CLIENT_CERT") ?? "",
        ClientKeyFile = environment("NOMAD_CLIENT_KEY") ?? "",
        // Go: these are the spellings of true.
        SkipVerify = environment("NOMAD_SKIP_VERIFY") is "1" or "t" or "T" or "true" or "True" or "TRUE",
    };
}
