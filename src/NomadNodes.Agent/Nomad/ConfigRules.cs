using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.NodePools;
using NomadNodes.Nodes;

namespace NomadNodes.Cli.Nomad;

/// <summary>Nomad's validation of the combined configuration before an agent starts. It includes blocks that are not in use.</summary>
internal static class ConfigRules
{
    private const int DefaultMinDynamicPort = 20_000;
    private const int DefaultMaxDynamicPort = 32_000;
    private const int LowestMaxPriority = 100;
    private const int HighestMaxPriority = short.MaxValue - 1;
    private const int LowestDefaultPriority = 50;

    private static readonly string[] LogLevels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "OFF"];
    private static readonly string[] KeyringProviders = ["aead", "awskms", "azurekeyvault", "gcpckms", "transit"];

    private static readonly (string Name, string[] Path)[] Directories =
    [
        ("data-dir", ["data_dir"]),
        ("plugin-dir", ["plugin_dir"]),
        ("alloc-dir", ["client", "alloc_dir"]),
        ("state-dir", ["client", "state_dir"]),
    ];

    private static readonly string[] Intervals =
    [
        "node_gc_threshold", "job_gc_interval", "job_gc_threshold",
        "eval_gc_threshold", "batch_eval_gc_threshold", "deployment_gc_threshold",
        "csi_volume_claim_gc_interval", "csi_volume_claim_gc_threshold", "csi_plugin_gc_threshold", "acl_token_gc_threshold",
        "root_key_gc_interval", "root_key_gc_threshold", "root_key_rotation_threshold",
    ];

    /// <summary>Returns null if the values are valid.</summary>
    public static string? Validate(ConfigTree tree) =>
        DirectoryError(tree) ?? NameError(tree) ?? LogLevelError(tree) ?? ClientError(tree) ?? KeyringError(tree) ?? SchedulerError(tree);

    /// <summary>Returns the error that a server reports at its start, or null.</summary>
    public static string? ServerError(ConfigTree tree)
    {
        var highest = tree.NumberOrNull("server", "job_max_priority") ?? LowestMaxPriority;
        if (highest is < LowestMaxPriority or > HighestMaxPriority)
        {
            return $"job_max_priority cannot be {highest}. Must be between {LowestMaxPriority} and {HighestMaxPriority}";
        }

        if (tree.NumberOrNull("server", "job_default_priority") is { } usual && (usual < LowestDefaultPriority || usual > highest))
        {
            return $"job_default_priority cannot be {usual}. Must be between {LowestDefaultPriority} and {highest}";
        }

        if (tree.Text("server", "job_max_source_size") is { } size && !GoByteSize.TryParse(size, out _, out var sizeError))
        {
            return $"failed to parse max job source bytes: {sizeError}";
        }

        foreach (var name in Intervals)
        {
            if (tree.Text("server", name) is not { } text)
            {
                continue;
            }

            if (!GoDuration.TryParse(text, out var nanoseconds, out var error))
            {
                return error;
            }

            if (name == "job_gc_interval" && nanoseconds <= 0)
            {
                return "job_gc_interval should be greater than 0s";
            }
        }

        return null;
    }

    /// <summary>Returns the error that a client reports at its start, or null.</summary>
    public static string? ClientSetupError(ConfigTree tree) =>
        tree.Text("client", "max_kill_timeout") is { } text && !GoDuration.TryParse(text, out _, out var error)
            ? $"Error parsing max kill timeout: {error}"
            : null;

    private static string? DirectoryError(ConfigTree tree)
    {
        foreach (var (name, path) in Directories)
        {
            if (tree.Text(path) is { } directory && !Path.IsPathRooted(directory))
            {
                return $"{name} must be given as an absolute path: got {directory}";
            }
        }

        return null;
    }

    private static string? NameError(ConfigTree tree) =>
        tree.Text("datacenter")?.AsSpan().ContainsAny('\0', '*') is true ? "Datacenter contains invalid characters (null or '*')" : null;

    private static string? LogLevelError(ConfigTree tree)
    {
        var level = tree.Text("log_level")?.ToUpperInvariant();
        return level is null || LogLevels.Contains(level)
            ? null
            : $"Invalid log level: {level}. Valid log levels are: [{string.Join(' ', LogLevels)}]";
    }

    private static string? ClientError(ConfigTree tree)
    {
        if (!tree.TryFind(["client"], out var client))
        {
            return null;
        }

        // Nomad: a job refers to a key as ${meta.a.b}.
        if (client.Branches.GetValueOrDefault("meta")?.Leaves.Keys.FirstOrDefault(key => key.Split('.').Contains("")) is { } wrong)
        {
            return $"Invalid Client.Meta key: {wrong}";
        }

        if (client.Branches.GetValueOrDefault("host_volume")?.Branches.Values.Any(volume => volume.Text("path") is null) is true)
        {
            return "Missing path in host_volume config";
        }

        return PortError(client) ?? PoolError(client.Text("node_pool"));
    }

    private static string? PortError(ConfigTree client)
    {
        var (first, last) = (
            client.NumberOrNull("min_dynamic_port") ?? DefaultMinDynamicPort,
            client.NumberOrNull("max_dynamic_port") ?? DefaultMaxDynamicPort);
        if (first < 0 || last > ushort.MaxValue || first > last)
        {
            return $"Invalid dynamic port range: min_dynamic_port={first} and max_dynamic_port={last}";
        }

        if (client.Text("reserved", "reserved_ports") is { } ports && PortList.Validate(ports) is { } error)
        {
            return $"reserved.reserved_ports {GoText.Quote(ports)} invalid: {error}";
        }

        foreach (var (name, network) in client.Branches.GetValueOrDefault("host_network")?.Branches ?? new Dictionary<string, ConfigTree>())
        {
            if (network.Text("reserved_ports") is { } own && PortList.Validate(own) is { } wrong)
            {
                return $"host_network[{GoText.Quote(name)}].reserved_ports {GoText.Quote(own)} invalid: {wrong}";
            }
        }

        return null;
    }

    private static string? PoolError(string? pool) => pool switch
    {
        null => null,
        NodePool.All => $"Invalid node pool: {NodeAgentErrors.NodeInAllPool.Text}",
        _ => NodePoolName.IsValid(pool) ? null : $"Invalid node pool: {NodePoolErrors.InvalidName(pool)}",
    };

    private static string? KeyringError(ConfigTree tree)
    {
        foreach (var (provider, keyring) in tree.Branches.GetValueOrDefault("keyring")?.Branches ?? new Dictionary<string, ConfigTree>())
        {
            if (!KeyringProviders.Contains(provider))
            {
                return $"keyring {GoText.Quote(keyring.Text("name") ?? "")} invalid: unknown keyring provider: {GoText.Quote(provider)}";
            }
        }

        return null;
    }

    private static string? SchedulerError(ConfigTree tree) =>
        tree.Text("server", "default_scheduler_config", "scheduler_algorithm") is { } algorithm
        && algorithm is not (OperatorSchedulerConfiguration.Binpack or OperatorSchedulerConfiguration.Spread)
            ? $"invalid scheduler algorithm: {algorithm}"
            : null;
}
