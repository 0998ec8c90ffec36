namespace NomadNodes.Scheduling;

/// <summary>Checks whether a node has enough free resources for a group.</summary>
internal static class Fit
{
    internal const string Cpu = "cpu";
    internal const string Memory = "memory";
    internal const string Disk = "disk";
    internal const string Allocs = "max allocation exceeded";

    /// <summary>
    /// Gets the name of the missing resource in the form of the metrics, or null if the group fits. Nomad: the resources are checked in
    /// this order.
    /// </summary>
    internal static string? Exhausted(GroupResources resources, PlacementNode node) =>
        ExhaustedPorts(resources, node)
        ?? (resources.Devices.Count > 0 ? ExhaustedDevices(resources, node) : null)
        ?? (resources.Cores > 0 && resources.Cores > FreeCores(node) ? "cores" : null)
        ?? (node.Usage.Allocs >= node.Capacity.MaxAllocs ? Allocs : null)
        ?? ExhaustedRoom(node.Usage.Used + resources.On(node.Capacity), node.Capacity.Room);

    private static int FreeCores(PlacementNode node) => node.Capacity.Cores.Count(core => !node.Usage.Cores.Contains(core));

    private static string? ExhaustedRoom(Amount needed, Amount room)
    {
        if (needed.Cpu > room.Cpu)
        {
            return Cpu;
        }

        if (needed.Memory > room.Memory)
        {
            return Memory;
        }

        return needed.Disk > room.Disk ? Disk : null;
    }

    private static string? ExhaustedPorts(GroupResources resources, PlacementNode node)
    {
        if (resources.Ports.Count == 0)
        {
            return null;
        }

        var wanted = new HashSet<int>();
        foreach (var (_, port, isStatic) in resources.Ports)
        {
            var value = (int)port.Value;
            if (!isStatic || port.IgnoreCollision)
            {
                continue;
            }

            if (!wanted.Add(value) || IsTaken(value, node))
            {
                return $"network: reserved port collision {port.Label}={value}";
            }
        }

        return HasDynamicPorts(resources.DynamicPorts, wanted, node) ? null : "network: dynamic port selection failed";
    }

    private static bool HasDynamicPorts(int count, HashSet<int> wanted, PlacementNode node)
    {
        for (var port = node.Capacity.MinDynamicPort; count > 0 && port <= node.Capacity.MaxDynamicPort; port++)
        {
            if (!wanted.Contains(port) && !IsTaken(port, node))
            {
                count--;
            }
        }

        return count == 0;
    }

    internal static bool IsTaken(int port, PlacementNode node) => node.Usage.Ports.Contains(port) || node.Capacity.HostPorts.Contains(port);

    internal static string? ExhaustedDevices(GroupResources resources, PlacementNode node)
    {
        var taken = new HashSet<string>(node.Usage.Devices);
        return resources.Devices.All(request => DeviceOffer.Take(request, node.Node, taken) is not null)
            ? null
            : "devices: no devices match request";
    }
}
