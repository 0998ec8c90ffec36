using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Nomad;

/// <summary>Converts the client block of a configuration to settings.</summary>
internal static class PlanClient
{
    public static LocalClientSettings Of(ConfigTree tree)
    {
        if (!tree.TryFind(["client"], out var client))
        {
            return new LocalClientSettings();
        }

        return new LocalClientSettings
        {
            CpuShares = client.NumberOrNull("cpu_total_compute") ?? 0,
            MemoryMB = client.NumberOrNull("memory_total_mb") ?? 0,
            DiskMB = client.NumberOrNull("disk_total_mb") ?? 0,
            MinDynamicPort = client.NumberOrNull("min_dynamic_port") ?? 0,
            MaxDynamicPort = client.NumberOrNull("max_dynamic_port") ?? 0,
            MaxAllocs = client.NumberOrNull("node_max_allocs") ?? 0,
            IsIneligible = client.IsOn("default_ineligible"),
            Reserved = new NodeReservedResources
            {
                Cpu = new() { CpuShares = client.NumberOrNull("reserved", "cpu") ?? 0 },
                Memory = new() { MemoryMB = client.NumberOrNull("reserved", "memory") ?? 0 },
                Disk = new() { DiskMB = client.NumberOrNull("reserved", "disk") ?? 0 },
                Networks = new() { ReservedHostPorts = client.Text("reserved", "reserved_ports") ?? "" },
            },
            HostVolumes = Blocks(client, "host_volume").ToDictionary(
                volume => volume.Key,
                volume => new HostVolume
                {
                    Name = volume.Key,
                    Path = volume.Value.Text("path") ?? "",
                    ReadOnly = volume.Value.IsOn("read_only"),
                }),
            HostNetworks = client.Branches.ContainsKey("host_network")
                ? Blocks(client, "host_network").ToDictionary(network => network.Key, NetworkOf)
                : null,
        };
    }

    private static IReadOnlyDictionary<string, ConfigTree> Blocks(ConfigTree client, string name) =>
        client.Branches.GetValueOrDefault(name)?.Branches ?? new Dictionary<string, ConfigTree>();

    private static HostNetwork NetworkOf(KeyValuePair<string, ConfigTree> network) => new()
    {
        Name = network.Key,
        CIDR = network.Value.Text("cidr") ?? "",
        Interface = network.Value.Text("interface") ?? "",
        ReservedPorts = network.Value.Text("reserved_ports") ?? "",
    };
}
