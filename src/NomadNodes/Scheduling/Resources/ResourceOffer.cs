using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The resources of an allocation, in the two forms that its record contains.</summary>
internal sealed record ResourceOffer(AllocatedResources Allocated, Dictionary<string, Resources> TaskResources, Resources SharedResources)
{
    internal static ResourceOffer Make(TaskGroup group, GroupResources resources, PlacementNode node, Random random, bool oversubscribes)
    {
        var ports = PortOffer.Take(resources, node, random);
        var devices = new HashSet<string>(node.Usage.Devices.Held);
        var cores = resources.Cores > 0 ? new Queue<int>(node.Capacity.FreeCores(node.Usage)) : null;
        var allocated = new Dictionary<string, AllocatedTaskResources>();
        var lifecycles = new Dictionary<string, TaskLifecycleConfig?>();
        var perTask = new Dictionary<string, Resources>();
        foreach (var task in group.Tasks ?? [])
        {
            var requested = GroupResources.GrantedTo(task);
            var taken = TakeCores(cores, requested.Cores);
            var shares = taken is null ? requested.CPU : node.Capacity.SpeedOf(taken);
            var networks = ports.Networks(task.Name, requested.Networks);
            allocated[task.Name] = new AllocatedTaskResources
            {
                Cpu = new AllocatedCpuResources { CpuShares = shares, ReservedCores = taken },
                Memory = new AllocatedMemoryResources
                {
                    MemoryMB = requested.MemoryMB,
                    MemoryMaxMB = oversubscribes ? requested.MemoryMaxMB : 0,
                },
                Networks = networks,
                Devices = TakeDevices(resources, task.Name, node.Node, devices),
            };
            lifecycles[task.Name] = task.Lifecycle;
            perTask[task.Name] = requested with
            {
                CPU = shares,
                MemoryMaxMB = oversubscribes ? requested.MemoryMaxMB : 0,
                Networks = networks,
                Devices = null,
            };
        }

        var disk = (group.EphemeralDisk ?? EphemeralDisk.Empty).SizeMB;
        var shared = new AllocatedSharedResources { Networks = ports.Networks("", group.Networks), DiskMB = disk, Ports = ports.Mappings };
        return new ResourceOffer(
            new AllocatedResources { Tasks = allocated, TaskLifecycles = lifecycles, Shared = shared },
            perTask,
            new Resources { DiskMB = disk, Networks = shared.Networks });
    }

    /// <summary>
    /// Gets the sum of all tasks and the shared resources. Nomad: the maximum memory of a task is used or, if there is none, its memory.
    /// </summary>
    internal Resources Sum()
    {
        var tasks = TaskResources.Values;
        return new Resources
        {
            CPU = tasks.Sum(task => task.CPU),
            Cores = tasks.Sum(task => task.Cores),
            MemoryMB = tasks.Sum(task => task.MemoryMB),
            MemoryMaxMB = Allocated.Tasks!.Values.Sum(task => task.Memory.MemoryMaxMB > 0 ? task.Memory.MemoryMaxMB : task.Memory.MemoryMB),
            DiskMB = tasks.Sum(task => task.DiskMB) + SharedResources.DiskMB,
            Networks = All(SharedResources.Networks, tasks),
            Devices = Devices(),
        };
    }

    /// <summary>Nomad: these are the assigned devices and not the requested ones.</summary>
    private List<RequestedDevice>? Devices()
    {
        var devices = Allocated.Tasks!.Values.SelectMany(task => task.Devices ?? [])
            .Select(device =>
                new RequestedDevice { Name = $"{device.Vendor}/{device.Type}/{device.Name}", Count = (ulong)device.DeviceIDs!.Count })
            .ToList();
        return devices.Count > 0 ? devices : null;
    }

    private static List<NetworkResource>? All(IReadOnlyList<NetworkResource>? shared, IEnumerable<Resources> tasks)
    {
        List<NetworkResource> all = [.. tasks.SelectMany(task => task.Networks ?? []), .. shared ?? []];
        return all.Count > 0 ? all : null;
    }

    private static List<int>? TakeCores(Queue<int>? free, long count)
    {
        if (free is null || count <= 0)
        {
            return null;
        }

        var taken = new List<int>();
        while (taken.Count < count)
        {
            taken.Add(free.Dequeue());
        }

        return taken;
    }

    private static List<AllocatedDeviceResource>? TakeDevices(GroupResources resources, string task, Node node, HashSet<string> taken)
    {
        List<AllocatedDeviceResource>? devices = null;
        foreach (var request in resources.Devices)
        {
            if (request.Task != task || DeviceOffer.Take(request, node, taken) is not { } device)
            {
                continue;
            }

            (devices ??= []).Add(device);
        }

        return devices;
    }
}
