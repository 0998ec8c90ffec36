using System.Globalization;
using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Settings;

/// <summary>The settings that only the configuration files of <c>nomadnodes agent</c> can contain.</summary>
internal sealed record AgentFileSettings
{
    public static readonly AgentFileSettings None = new();

    /// <summary>
    /// Gets the values of the files in the form of <c>/v1/agent/self</c>. The names are compared without letter case and underscores.
    /// </summary>
    public JsonObject Shown { get; init; } = [];

    /// <summary>Gets the value of enable_debug.</summary>
    public bool IsDebugOn => Shown["enable_debug"]?.GetValue<bool>() == true;

    /// <summary>Gets whether agents on the same machine can join this one on its Serf port.</summary>
    public bool SharesMembers { get; init; }

    /// <summary>Gets headers that replace those of every API response.</summary>
    public IReadOnlyDictionary<string, string> ResponseHeaders { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets the scheduler configuration of a new cluster, or null for Nomad's default.</summary>
    public OperatorSchedulerConfiguration? Scheduler { get; init; }

    public JobLimits Jobs { get; init; } = JobLimits.Default;

    public AdvertisedAddresses Advertised { get; init; } = new();

    public LocalClientSettings Client { get; init; } = new();
}

/// <summary>The limits for jobs.</summary>
/// <param name="MaxCount">The maximum number of allocations in all groups of a job.</param>
/// <param name="MaxPriority">The maximum priority.</param>
/// <param name="DefaultPriority">The priority of a job without one.</param>
/// <param name="MaxSourceBytes">The maximum size of the source text that is stored with a job.</param>
internal sealed record JobLimits(long MaxCount, long MaxPriority, long DefaultPriority, ulong MaxSourceBytes)
{
    public static readonly JobLimits Default = new(50_000, 100, 50, 1_000_000);
}

/// <summary>
/// The addresses that the agent advertises, each as a host with an optional port. Null stands for the address on which it listens.
/// </summary>
internal sealed record AdvertisedAddresses
{
    public string? Http { get; init; }

    public string? Rpc { get; init; }

    public string? Serf { get; init; }

    public int RpcPort { get; init; } = 4647;

    public int SerfPort { get; init; } = 4648;

    /// <summary>Combines an advertised address with its defaults.</summary>
    /// <param name="advertised">The advertised address, only its port as in <c>:4647</c>, or null.</param>
    /// <param name="host">The host on which the agent listens.</param>
    /// <param name="port">The port for an address without one.</param>
    /// <returns>The address as <c>host:port</c>.</returns>
    public static string Join(string? advertised, string host, int port)
    {
        if (advertised is [':', .. var digits] && ushort.TryParse(digits, CultureInfo.InvariantCulture, out var ownPort))
        {
            return Join(null, host, ownPort);
        }

        var name = advertised ?? host;
        var hasPort = name.LastIndexOf(':') is var colon and >= 0
            && (name.IndexOf(':', StringComparison.Ordinal) == colon || name[colon - 1] == ']');
        if (hasPort)
        {
            return name;
        }

        return name.Contains(':') && !name.StartsWith('[') ? $"[{name}]:{port}" : $"{name}:{port}";
    }
}

/// <summary>The properties of the local client's node in the configuration. 0 stands for the value of the machine.</summary>
internal sealed record LocalClientSettings
{
    public long CpuShares { get; init; }

    public long MemoryMB { get; init; }

    public long DiskMB { get; init; }

    public long MinDynamicPort { get; init; }

    public long MaxDynamicPort { get; init; }

    public long MaxAllocs { get; init; }

    public bool IsIneligible { get; init; }

    public NodeReservedResources Reserved { get; init; } = new();

    public IReadOnlyDictionary<string, HostVolume> HostVolumes { get; init; } = new Dictionary<string, HostVolume>();

    /// <summary>Gets the host networks, or null if the configuration contains none.</summary>
    public IReadOnlyDictionary<string, HostNetwork>? HostNetworks { get; init; }
}
