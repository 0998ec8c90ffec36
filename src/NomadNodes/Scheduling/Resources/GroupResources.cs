using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The resources that an allocation of a group requests.</summary>
internal sealed class GroupResources
{
    private readonly TaskGroup _group;

    internal GroupResources(TaskGroup group, OperandCache operands)
    {
        _group = group;
        foreach (var task in group.Tasks ?? [])
        {
            Cores = (int)Math.Clamp(Cores + (decimal)(task.Resources?.Cores ?? 0), 0, int.MaxValue);
        }

        Ports = [.. PortsOf("", group.Networks), .. (group.Tasks ?? []).SelectMany(task => PortsOf(task.Name, task.Resources?.Networks))];
        Devices = [.. DeviceRequest.Of(group, operands)];
        SharesOnly = AmountWith(mhzPerCore: 0);
    }

    internal int Cores { get; }

    internal IReadOnlyList<RequestedPort> Ports { get; }

    internal IReadOnlyList<DeviceRequest> Devices { get; }

    private Amount SharesOnly { get; }

    /// <summary>Reserved cores count with the clock speed of the node.</summary>
    internal Amount On(NodeCapacity node) => Cores == 0 ? SharesOnly : AmountWith(node.MhzPerCore);

    private static IEnumerable<RequestedPort> PortsOf(string task, IReadOnlyList<NetworkResource>? networks) =>
        (networks ?? []).SelectMany(network =>
            (network.ReservedPorts ?? []).Select(port => new RequestedPort(task, port, IsStatic: true))
            .Concat((network.DynamicPorts ?? []).Select(port => new RequestedPort(task, port, IsStatic: false))));

    private Amount AmountWith(long mhzPerCore)
    {
        var phases = new PhaseSum();
        foreach (var task in _group.Tasks ?? [])
        {
            var requested = task.Resources ?? Resources.Empty;
            phases.Add(
                task.Lifecycle,
                new Amount(requested.Cores > 0 ? requested.Cores * mhzPerCore : requested.CPU, requested.MemoryMB, 0));
        }

        return phases.Total() + new Amount(0, 0, (_group.EphemeralDisk ?? EphemeralDisk.Empty).SizeMB);
    }
}

/// <remarks><paramref name="Task"/>: the name of the task, or an empty string for a port of the group's network.</remarks>
internal sealed record RequestedPort(string Task, Port Port, bool IsStatic);
