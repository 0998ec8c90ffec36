namespace NomadNodes.Cli.Nomad;

/// <summary>The flags of <c>nomad agent</c>.</summary>
internal static class AgentFlags
{
    public const string Config = "config";
    public const string Dev = "dev";
    public const string Meta = "meta";

    // The value is validated with the configuration, but a single server has no use for it.
    private const string BootstrapExpect = "bootstrap-expect";

    /// <summary>The flags that set a value of the configuration, with the path of that value.</summary>
    private static readonly Dictionary<string, AgentFlag> Supported = new(StringComparer.Ordinal)
    {
        ["acl-enabled"] = new(AgentFlagKind.Switch, ["acl", "enabled"]),
        ["bind"] = new(AgentFlagKind.Text, ["bind_addr"]),
        [BootstrapExpect] = new(AgentFlagKind.Number, ["server", "bootstrap_expect"]),
        ["client"] = new(AgentFlagKind.Switch, ["client", "enabled"]),
        ["data-dir"] = new(AgentFlagKind.Text, ["data_dir"]),
        ["dc"] = new(AgentFlagKind.Text, ["datacenter"]),
        ["log-json"] = new(AgentFlagKind.Switch, ["log_json"]),
        ["log-level"] = new(AgentFlagKind.Text, ["log_level"]),
        ["node"] = new(AgentFlagKind.Text, ["name"]),
        ["node-class"] = new(AgentFlagKind.Text, ["client", "node_class"]),
        ["node-pool"] = new(AgentFlagKind.Text, ["client", "node_pool"]),
        ["region"] = new(AgentFlagKind.Text, ["region"]),
        ["server"] = new(AgentFlagKind.Switch, ["server", "enabled"]),
    };

    private static readonly string[] OtherTexts =
    [
        Config, Meta, ReadyFile.Flag,
        "acl-replication-token", "alloc-dir", "alloc-mounts-dir", "authoritative-region",
        "client-intro-token", "common-plugin-dir", "consul-address", "consul-auth", "consul-ca-file",
        "consul-cert-file", "consul-client-http-check-name", "consul-client-service-name", "consul-key-file", "consul-namespace",
        "consul-server-http-check-name", "consul-server-rpc-check-name",
        "consul-server-serf-check-name", "consul-server-service-name", "consul-token",
        "encrypt", "eventlog-level", "host-volume-plugin-dir", "host-volumes-dir", "join", "log-file",
        "network-interface", "plugin-dir", "preferred-address-family",
        "redundancy-zone", "retry-interval", "retry-join", "server-join-retry-interval",
        "servers", "state-dir", "upgrade-version", "vault-address", "vault-ca-file",
        "vault-ca-path", "vault-cert-file", "vault-create-from-role", "vault-key-file",
        "vault-namespace", "vault-tls-server-name", "vault-token",
    ];

    private static readonly string[] OtherNumbers =
    [
        "consul-client-failures-before-critical", "consul-client-failures-before-warning",
        "consul-server-failures-before-critical", "consul-server-failures-before-warning",
        "cpu-total-compute", "gc-max-allocs", "memory-total-mb", "network-speed", "raft-protocol", "retry-max",
    ];

    private static readonly string[] OtherSwitches =
    [
        Dev, "dev-connect", "dev-consul", "dev-vault",
        "consul-auto-advertise", "consul-checks-use-advertise", "consul-client-auto-join",
        "consul-server-auto-join", "consul-ssl", "consul-verify-ssl", "eventlog",
        "log-include-location", "rejoin", "vault-allow-unauthenticated", "vault-enabled", "vault-tls-skip-verify",
    ];

    private static readonly Dictionary<string, AgentFlag> Known = MakeKnown();

    public static IEnumerable<string> Names => Known.Keys.Order(StringComparer.Ordinal);

    /// <summary>Gets the sorted names of the flags that have an effect, without those that the usage text describes one by one.</summary>
    public static IEnumerable<string> OthersWithEffect =>
        Names.Where(name => name is not (Dev or BootstrapExpect) && (Supported.ContainsKey(name) || name is Meta || IsDev(name)));

    public static AgentFlag? FindOrNull(string name) => Known.GetValueOrDefault(name);

    /// <summary>Gets whether the flag starts an agent in development mode.</summary>
    public static bool IsDev(string name) => name is Dev or "dev-connect" or "dev-consul" or "dev-vault";

    private static Dictionary<string, AgentFlag> MakeKnown()
    {
        var known = new Dictionary<string, AgentFlag>(Supported, StringComparer.Ordinal);
        foreach (var name in OtherTexts)
        {
            known.Add(name, new AgentFlag(AgentFlagKind.Text, []));
        }

        foreach (var name in OtherNumbers)
        {
            known.Add(name, new AgentFlag(AgentFlagKind.Number, []));
        }

        foreach (var name in OtherSwitches)
        {
            known.Add(name, new AgentFlag(AgentFlagKind.Switch, []));
        }

        return known;
    }
}

/// <summary>A flag of <c>nomad agent</c>.</summary>
/// <param name="Kind">The type of its value.</param>
/// <param name="Path">The path of the same value in a configuration. It is empty for flags that have no effect here.</param>
internal sealed record AgentFlag(AgentFlagKind Kind, string[] Path);

/// <summary>The type of a flag's value.</summary>
internal enum AgentFlagKind
{
    Text,

    Number,

    /// <summary>No value, or <c>=true</c> or <c>=false</c> in one of Go's spellings.</summary>
    Switch,
}
