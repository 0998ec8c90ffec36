using NomadNodes.Http;

namespace NomadNodes.Cli.Export;

/// <summary>The options of an export.</summary>
internal sealed record ExportOptions
{
    /// <summary>Gets the address of the cluster, or of its Unix socket. It has no password, so messages can contain it.</summary>
    public required Uri From { get; init; }

    public ProxyRules Proxies { get; init; } = new();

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

    public IReadOnlyCollection<string> KeptKeys { get; init; } = [];

    public TlsVariables Tls { get; init; } = new();
}
