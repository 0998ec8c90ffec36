using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The resources that the allocations of a node use. Those that the plan stops are excluded, and those that it places are included.
/// </summary>
internal sealed class NodeUsage(Node node)
{
    // An evaluation has a usage for every candidate node, and most of them need none of these.
    private Holders<NodePort>? _ports;
    private Holders<NodePort>? _stoppingPorts;
    private Holders<int>? _cores;
    private Holders<string>? _devices;

    internal Amount Used { get; private set; }

    internal int Allocs { get; private set; }

    internal Holders<NodePort> Ports => _ports ??= new();

    internal Holders<int> Cores => _cores ??= new();

    /// <summary>Gets the used device instances by <see cref="DeviceKey"/>.</summary>
    internal Holders<string> Devices => _devices ??= new();

    /// <summary>
    /// Gets whether an allocation is still stopping whose port another one already has. Allocations that a test has placed on the same port
    /// do not count while they run, because they would block the node forever.
    /// </summary>
    internal bool HasPortCollision => _stoppingPorts is not null && Ports.IsAnyShared(_stoppingPorts.Held);

    internal static string DeviceKey(string vendor, string type, string name, string id) => $"{vendor}/{type}/{name}/{id}";

    internal NodeUsage Copy() => new(node)
    {
        Used = Used,
        Allocs = Allocs,
        _ports = _ports?.Copy(),
        _stoppingPorts = _stoppingPorts?.Copy(),
        _cores = _cores?.Copy(),
        _devices = _devices?.Copy(),
    };

    internal void Add(Allocation alloc)
    {
        Used += Amount.Of(alloc);
        Allocs++;
        ChangeHolders(alloc, by: 1);
    }

    internal void Remove(Allocation alloc)
    {
        Used -= Amount.Of(alloc);
        Allocs--;
        ChangeHolders(alloc, by: -1);
    }

    // A seed can have a port without an address, or with that of a real machine whose node is filled. Such a port is on the default one.
    private NodePort PortOn(string address, long number) => new(
        node.NodeResources is { } resources && resources.HasAddress(address) ? address : node.NodeResources?.DefaultAddress() ?? "",
        (int)number);

    private void ChangeHolders(Allocation alloc, int by)
    {
        if (alloc.AllocatedResources is not { } held)
        {
            return;
        }

        foreach (var mapping in held.Shared.Ports ?? [])
        {
            ChangePort(PortOn(mapping.HostIP, mapping.Value), mapping.IgnoreCollision);
        }

        foreach (var task in held.Tasks?.Values ?? [])
        {
            foreach (var taken in task.Networks ?? [])
            {
                foreach (var port in (taken.ReservedPorts ?? []).Concat(taken.DynamicPorts ?? []))
                {
                    ChangePort(PortOn(taken.IP, port.Value), port.IgnoreCollision);
                }
            }

            foreach (var number in task.Cpu.ReservedCores ?? [])
            {
                Cores.Change(number, by);
            }

            foreach (var kind in task.Devices ?? [])
            {
                foreach (var id in kind.DeviceIDs ?? [])
                {
                    Devices.Change(DeviceKey(kind.Vendor, kind.Type, kind.Name, id), by);
                }
            }
        }

        void ChangePort(NodePort port, bool ignoresCollision)
        {
            Ports.Change(port, by);
            if (alloc.IsServerTerminal && !ignoresCollision)
            {
                (_stoppingPorts ??= new()).Change(port, by);
            }
        }
    }
}
