using NomadNodes.Model;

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
    /// this order. While two allocations have the same port, no group fits, not even one without ports.
    /// </summary>
    internal static string? Exhausted(GroupResources resources, NodeCapacity capacity, NodeUsage usage) =>
        (usage.HasPortCollision ? "network: port collision" : ExhaustedPorts(resources, capacity, usage))
        ?? (resources.Devices.Count > 0 ? ExhaustedDevices(resources, capacity.Node, usage) : null)
        ?? (resources.Cores > 0 && resources.Cores > capacity.FreeCores(usage).Count() ? "cores" : null)
        ?? (usage.Allocs >= capacity.MaxAllocs ? Allocs : null)
        ?? ExhaustedRoom(usage.Used + resources.On(capacity, usage), capacity.Room);

    internal static string? Exhausted(GroupResources resources, PlacementNode node) => Exhausted(resources, node.Capacity, node.Usage);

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

    private static string? ExhaustedPorts(GroupResources resources, NodeCapacity capacity, NodeUsage usage) =>
        resources.Ports.Count == 0 ? null : new PortChoice(resources.Ports, capacity, usage).Failure;

    internal static string? ExhaustedDevices(GroupResources resources, Node node, NodeUsage usage)
    {
        var taken = new HashSet<string>(usage.Devices.Held);
        return resources.Devices.All(request => DeviceOffer.Take(request, node, taken) is not null)
            ? null
            : "devices: no devices match request";
    }
}
