using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The resources that the allocations of a node use. Those that the plan stops are excluded, and those that it places are included.
/// </summary>
internal sealed class NodeUsage
{
    // An evaluation has a usage for every candidate node, and most of them need no set.
    private HashSet<int>? _ports;
    private HashSet<int>? _cores;
    private HashSet<string>? _devices;

    internal Amount Used { get; private set; }

    internal int Allocs { get; private set; }

    internal IReadOnlySet<int> Ports => _ports ??= [];

    internal IReadOnlySet<int> Cores => _cores ??= [];

    /// <summary>Gets the IDs of the used device instances by <see cref="DeviceKey"/>.</summary>
    internal IReadOnlySet<string> Devices => _devices ??= [];

    internal static string DeviceKey(string vendor, string type, string name, string id) => $"{vendor}/{type}/{name}/{id}";

    internal NodeUsage Copy() => new()
    {
        Used = Used,
        Allocs = Allocs,
        _ports = _ports is null ? null : [.. _ports],
        _cores = _cores is null ? null : [.. _cores],
        _devices = _devices is null ? null : [.. _devices],
    };

    internal void Add(Allocation alloc)
    {
        Used += Amount.Of(alloc);
        Allocs++;
        ForEachResource(
            alloc, port => (_ports ??= []).Add(port), core => (_cores ??= []).Add(core), device => (_devices ??= []).Add(device));
    }

    internal void Remove(Allocation alloc)
    {
        Used -= Amount.Of(alloc);
        Allocs--;
        ForEachResource(alloc, port => _ports?.Remove(port), core => _cores?.Remove(core), device => _devices?.Remove(device));
    }

    private static void ForEachResource(Allocation alloc, Action<int> port, Action<int> core, Action<string> device)
    {
        if (alloc.AllocatedResources is not { } held)
        {
            return;
        }

        foreach (var mapping in held.Shared.Ports ?? [])
        {
            port((int)mapping.Value);
        }

        foreach (var task in held.Tasks?.Values ?? [])
        {
            foreach (var taken in task.Networks ?? [])
            {
                foreach (var one in taken.ReservedPorts ?? [])
                {
                    port((int)one.Value);
                }

                foreach (var one in taken.DynamicPorts ?? [])
                {
                    port((int)one.Value);
                }
            }

            foreach (var number in task.Cpu.ReservedCores ?? [])
            {
                core(number);
            }

            foreach (var kind in task.Devices ?? [])
            {
                foreach (var id in kind.DeviceIDs ?? [])
                {
                    device(DeviceKey(kind.Vendor, kind.Type, kind.Name, id));
                }
            }
        }
    }
}
