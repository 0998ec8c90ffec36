namespace NomadNodes.Model;

/// <summary>
/// Fills in the second form of a node's CPU and network data. Nomad has an older and a newer form, and a client can send either of them.
/// </summary>
internal static class NodeResourcesCanonical
{
    internal static NodeResources Registered(NodeResources sent)
    {
        var cpu = CpuTopology.Cpu(sent);
        return sent with
        {
            Cpu = cpu,
            SentCpu = ReferenceEquals(cpu, sent.Cpu) || sent.Cpu == NodeCpuResources.Empty ? null : sent.Cpu,
            Processors = Processors(sent),
            NodeNetworks = sent.NodeNetworks ?? NodeNetworks(sent.Networks),
        };
    }

    internal static NodeResources Copied(NodeResources stored)
    {
        var cpu = CpuTopology.Cpu(stored);
        var emptyNetworks = stored.Networks is { Count: 0 };
        if (ReferenceEquals(cpu, stored.Cpu) && !emptyNetworks)
        {
            return stored;
        }

        return stored with
        {
            Cpu = cpu,
            SentCpu = ReferenceEquals(cpu, stored.Cpu) ? stored.SentCpu : stored.Cpu,
            Networks = emptyNetworks ? null : stored.Networks,
        };
    }

    private static NodeProcessorResources Processors(NodeResources sent)
    {
        var topology = sent.Processors.Topology;
        if (topology is null && sent.Cpu is { CpuShares: not 0, TotalCpuCores: not 0 })
        {
            return CpuTopology.Made(sent.Cpu);
        }
        // The topology is empty only for older clients, which do not send NodeNetworks.
        return topology?.Cores is { Count: > 0 } || sent.NodeNetworks is not null ? sent.Processors : new() { Topology = Topology.Empty };
    }

    internal static NodeNetworkResource[]? NodeNetworks(IReadOnlyList<NetworkResource>? networks)
        => networks is { Count: > 0 } ? [.. networks.Select(NodeNetwork)] : null;

    private static NodeNetworkResource NodeNetwork(NetworkResource network) => new()
    {
        Mode = network.Mode,
        Device = network.Device,
        Speed = network.MBits,
        Addresses = network.IP.Length == 0 ? null : [new() { Alias = HostNetwork.Default, Address = network.IP }],
    };
}
