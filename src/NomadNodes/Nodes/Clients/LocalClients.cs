using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Nodes;

/// <summary>The node of the local client, which runs in an agent that is both server and client.</summary>
internal static class LocalClients
{
    // The metadata that every client of a standard installation reports.
    internal static readonly KeyValuePair<string, string>[] StandardMeta =
    [
        new("connect.gateway_image", "docker.io/envoyproxy/envoy:v${NOMAD_envoy_version}"),
        new("connect.log_level", "info"),
        new("connect.proxy_concurrency", "1"),
        new("connect.sidecar_image", "docker.io/envoyproxy/envoy:v${NOMAD_envoy_version}"),
        new("connect.transparent_proxy.default_outbound_port", "15001"),
        new("connect.transparent_proxy.default_uid", "101"),
    ];

    /// <summary>
    /// Derives the node ID from the server's ID. The node ID stays the same after a restart with the same data, and is new for each new
    /// state.
    /// </summary>
    public static UuidKey IdOf(string serverId) => HashedId.Of($"nomadnodes client of {serverId}");

    /// <param name="settings">The settings with the properties of the node.</param>
    /// <param name="address">The HTTP address of the agent.</param>
    public static Node CreateNode(UuidKey id, ServerSettings settings, Uri address)
    {
        var file = settings.AgentFile.Client;
        return NodeFiller.Fill(new Node
        {
            ID = id.ToString(),
            Name = settings.Agent.Name,
            Datacenter = settings.Agent.Datacenter,
            NodePool = settings.Client.NodePool,
            NodeClass = settings.Client.NodeClass,
            Meta = MetaOf(settings.Client.Meta),
            HTTPAddr = AdvertisedAddresses.Join(settings.AgentFile.Advertised.Http ?? address.Authority, address.Host, address.Port),
            TLSEnabled = address.Scheme == Uri.UriSchemeHttps,
            Status = NodeStatus.Initializing,
            SchedulingEligibility = file.IsIneligible ? NodeEligibility.Ineligible : "",
            NodeResources = SizesOf(file),
            ReservedResources = file.Reserved,
            HostVolumes = file.HostVolumes,
            HostNetworks = file.HostNetworks,
            NodeMaxAllocs = file.MaxAllocs,
        }, settings);
    }

    /// <summary>Nomad: if the configuration contains the sizes of the machine, the client reports them and does not measure.</summary>
    private static NodeResources SizesOf(LocalClientSettings file) => new()
    {
        Cpu = file.CpuShares > 0 ? new() { CpuShares = file.CpuShares } : NodeCpuResources.Empty,
        Memory = file.MemoryMB > 0 ? new() { MemoryMB = file.MemoryMB } : NodeMemoryResources.Empty,
        Disk = file.DiskMB > 0 ? new() { DiskMB = file.DiskMB } : NodeDiskResources.Empty,
        MinDynamicPort = Math.Max(0, file.MinDynamicPort),
        MaxDynamicPort = Math.Max(0, file.MaxDynamicPort),
    };

    private static Dictionary<string, string> MetaOf(IReadOnlyList<string> pairs)
    {
        var meta = new Dictionary<string, string>(StandardMeta);
        foreach (var pair in pairs)
        {
            var end = pair.IndexOf('=', StringComparison.Ordinal);
            meta[pair[..end]] = pair[(end + 1)..];
        }

        return meta;
    }
}
