using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The resources that an allocation of a group requests.</summary>
internal sealed class GroupResources
{
    private readonly Amount _withoutCores;

    internal GroupResources(TaskGroup group, OperandCache operands)
    {
        foreach (var task in group.Tasks ?? [])
        {
            Cores = (int)Math.Clamp(Cores + (decimal)(task.Resources?.Cores ?? 0), 0, int.MaxValue);
        }

        Ports = [.. PortsOf("", group.Networks), .. (group.Tasks ?? []).SelectMany(task => PortsOf(task.Name, task.Resources?.Networks))];
        Devices = [.. DeviceRequest.Of(group, operands)];
        _withoutCores = AmountWithoutCores(group);
    }

    internal int Cores { get; }

    internal IReadOnlyList<RequestedPort> Ports { get; }

    internal IReadOnlyList<DeviceRequest> Devices { get; }

    /// <summary>Gets what a task is given. Nomad: the room for its secrets is added to its memory and to its maximum.</summary>
    internal static Resources GrantedTo(JobTask task) => task.Resources switch
    {
        null => Resources.Empty,
        { SecretsMB: > 0 } requested => requested with
        {
            MemoryMB = Amount.Sum(requested.MemoryMB, requested.SecretsMB),
            MemoryMaxMB = Amount.Sum(requested.MemoryMaxMB, requested.SecretsMB),
            SecretsMB = 0,
        },
        var requested => requested,
    };

    /// <summary>Nomad: the group takes the first free cores, which count in every phase and at their own speed.</summary>
    internal Amount On(NodeCapacity node, NodeUsage usage) =>
        Cores == 0 ? _withoutCores : _withoutCores + new Amount(node.SpeedOf(node.FreeCores(usage).Take(Cores)), 0, 0);

    private static IEnumerable<RequestedPort> PortsOf(string task, IReadOnlyList<NetworkResource>? networks) =>
        (networks ?? []).SelectMany(network =>
            (network.ReservedPorts ?? []).Select(port => new RequestedPort(task, port, IsStatic: true))
            .Concat((network.DynamicPorts ?? []).Select(port => new RequestedPort(task, port, IsStatic: false))));

    private static Amount AmountWithoutCores(TaskGroup group)
    {
        var phases = new PhaseSum();
        foreach (var task in group.Tasks ?? [])
        {
            var granted = GrantedTo(task);
            phases.Add(task.Lifecycle, new Amount(granted.Cores > 0 ? 0 : granted.CPU, granted.MemoryMB, 0));
        }

        return phases.Total() + new Amount(0, 0, (group.EphemeralDisk ?? EphemeralDisk.Empty).SizeMB);
    }
}

/// <remarks><paramref name="Task"/>: the name of the task, or an empty string for a port of the group's network.</remarks>
internal sealed record RequestedPort(string Task, Port Port, bool IsStatic);
