using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>The options of an export.</summary>
internal sealed record ExportOptions
{
    private const string Usage = """
        Usage: nomadnodes export --from URL [--token T] [--region R] [--output FILE] [--allocations] [--nodes-only] [--keep-values]

          Saves the nodes, node pools, namespaces and jobs of a cluster as a seed. Start a server with it: nomadnodes --Seed FILE

          --from URL      the cluster's address, such as http://localhost:4646 (or NOMAD_ADDR)
          --token T       the secret of an ACL token that may read them (or NOMAD_TOKEN)
          --region R      a region other than that of the server (or NOMAD_REGION)
          --output FILE   write to this file instead of standard output
          --allocations   include the allocations; without them, the scheduler places the jobs again
          --nodes-only    include only nodes and node pools
          --keep-values   keep values of jobs that may be secret: environment variables, templates, credentials

          NOMAD_CACERT, NOMAD_CAPATH, NOMAD_CLIENT_CERT, NOMAD_CLIENT_KEY, NOMAD_TLS_SERVER_NAME, NOMAD_SKIP_VERIFY and NOMAD_HTTP_AUTH work as with the nomad command.
        """;

    private static readonly string[] Texts = ["from", "token", "region", "output"];
    private static readonly string[] Switches = ["allocations", "nodes-only", "keep-values"];

    /// <summary>Gets the address of the cluster. It contains neither a path nor a password, so messages can contain it.</summary>
    public required Uri From { get; init; }

    /// <summary>Gets the credentials for a proxy in front of the cluster as <c>user:password</c>, or an empty string.</summary>
    public string HttpAuth { get; init; } = "";

    public string Token { get; init; } = "";

    /// <summary>Gets the region, or an empty string for the region of the server.</summary>
    public string Region { get; init; } = "";

    /// <summary>Gets the path of the output file, or an empty string for standard output.</summary>
    public string Output { get; init; } = "";

    public bool Allocations { get; init; }

    public bool NodesOnly { get; init; }

    public bool KeepValues { get; init; }

    /// <summary>Gets the path of a PEM file, or an empty string for the default of the machine.</summary>
    public string CaFile { get; init; } = "";

    /// <summary>Gets the path of a directory with root certificates, or an empty string.</summary>
    public string CaDirectory { get; init; } = "";

    /// <summary>Gets the name in the server's certificate, or an empty string for the host of the address.</summary>
    public string TlsServerName { get; init; } = "";

    public string ClientCertFile { get; init; } = "";

    public string ClientKeyFile { get; init; } = "";

    public bool SkipVerify { get; init; }

    /// <summary>Parses the options.</summary>
    /// <exception cref="ExportException">A flag is missing, unknown or not valid.</exception>
    public static ExportOptions Parse(string[] args, Func<string, string?> environment)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        for (var i = 0; i < args.Length; i++)
        {
            i += Take(args, i, values);
        }

        string Value(string name, string variable) => values.GetValueOrDefault(name) ?? environment(variable) ?? "";
        var from = Value("from", "NOMAD_ADDR");
        if (from.Length == 0)
        {
            throw new ExportException(Usage);
        }

        if (!Uri.TryCreate(from, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https") || HasMisplacedCredentials(url))
        {
            throw new ExportException(
                $"{(values.ContainsKey("from") ? "--from" : "NOMAD_ADDR")}: '{Credentials.HideIn(from)}' is not a valid URL. "
                + "Use a form such as http://localhost:4646."
                + (from.Contains('@', StringComparison.Ordinal) ? " In a password, write / as %2F, ? as %3F and # as %23." : ""));
        }

        return new ExportOptions
        {
            From = new Uri(url.GetComponents(UriComponents.SchemeAndServer, UriFormat.UriEscaped)),
            // Go: the credentials in the address are used if there are no others.
            HttpAuth = environment("NOMAD_HTTP_AUTH") is { Length: > 0 } auth ? auth : Uri.UnescapeDataString(url.UserInfo),
            Token = Value("token", "NOMAD_TOKEN"),
            Region = Value("region", "NOMAD_REGION"),
            Output = values.GetValueOrDefault("output", ""),
            Allocations = values.ContainsKey("allocations"),
            NodesOnly = values.ContainsKey("nodes-only"),
            KeepValues = values.ContainsKey("keep-values"),
            CaFile = environment("NOMAD_CACERT") ?? "",
            CaDirectory = environment("NOMAD_CAPATH") ?? "",
            TlsServerName = environment("NOMAD_TLS_SERVER_NAME") ?? "",
            ClientCertFile = environment("NOMAD_CLIENT_CERT") ?? "",
            ClientKeyFile = environment("NOMAD_CLIENT_KEY") ?? "",
            SkipVerify = GoBool.IsTrue(environment("NOMAD_SKIP_VERIFY")),
        };
    }

    /// <summary>In <c>http://me:12/34@host</c>, the host is <c>me</c>, and the port a part of the password.</summary>
    private static bool HasMisplacedCredentials(Uri url) => (url.PathAndQuery + url.Fragment).Contains('@', StringComparison.Ordinal);

    private static string ErrorOf(string argument, string name)
    {
        if (Switches.Contains(name))
        {
            return $"{argument}: is a switch and has no value. Write --{name}.";
        }

        if (Texts.Contains(name) && argument.StartsWith('-'))
        {
            return $"{argument}: the value is missing. Write --{name} VALUE.";
        }

        return $"{argument}: is not a flag of nomadnodes export. "
            + $"{(Suggestion.Nearest(name, [.. Texts, .. Switches]) is { } nearest ? $"Did you mean --{nearest}?" : Environment.NewLine + Usage)}";
    }

    /// <summary>Returns how many of the next arguments belong to this one.</summary>
    private static int Take(string[] args, int at, Dictionary<string, string> values)
    {
        var text = args[at].TrimStart('-');
        var end = text.IndexOf('=', StringComparison.Ordinal);
        var name = end < 0 ? text : text[..end];
        switch (args[at].StartsWith('-') ? name : "")
        {
            case "allocations" or "nodes-only" or "keep-values" when end < 0:
                values[name] = "";
                return 0;
            case "from" or "token" or "region" or "output" when end >= 0:
                values[name] = text[(end + 1)..];
                return 0;
            case "from" or "token" or "region" or "output" when at + 1 < args.Length:
                values[name] = args[at + 1];
                return 1;
            case "help" or "h":
                throw new ExportException(Usage);
            default:
                // The value of a misspelled flag can be a secret.
                throw new ExportException(ErrorOf(args[at].StartsWith('-') ? args[at].Split('=')[0] : Credentials.HideIn(args[at]), name));
        }
    }
}
