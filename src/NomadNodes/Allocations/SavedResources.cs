using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Allocations;

/// <summary>Derives the older forms of an allocation's resources. Lists lack them, and the nomad command needs them.</summary>
internal static class SavedResources
{
    public static Allocation Complete(Allocation alloc, AllocatedResources allocated)
    {
        var tasks = allocated.Tasks?.ToDictionary(task => task.Key, task => Summable(task.Value)) ?? [];
        var offer = new ResourceOffer(
            allocated with { Tasks = tasks },
            tasks.ToDictionary(task => task.Key, task => OlderForm(task.Value)),
            new Resources { DiskMB = allocated.Shared.DiskMB, Networks = allocated.Shared.Networks });
        return alloc with
        {
            Resources = alloc.Resources ?? offer.Sum(),
            TaskResources = alloc.TaskResources ?? offer.TaskResources,
            SharedResources = alloc.SharedResources ?? offer.SharedResources,
        };
    }

    private static Resources OlderForm(AllocatedTaskResources task) => new()
    {
        CPU = task.Cpu.CpuShares,
        Cores = task.Cpu.ReservedCores?.Count ?? 0,
        MemoryMB = task.Memory.MemoryMB,
        MemoryMaxMB = task.Memory.MemoryMaxMB,
        Networks = task.Networks,
    };

    // Unlike the scheduler, a document can have devices without IDs, and numbers whose sum overflows.
    private static AllocatedTaskResources Summable(AllocatedTaskResources task) => task with
    {
        Cpu = task.Cpu with { CpuShares = int.CreateSaturating(task.Cpu.CpuShares) },
        Memory = new()
        {
            MemoryMB = int.CreateSaturating(task.Memory.MemoryMB),
            MemoryMaxMB = int.CreateSaturating(task.Memory.MemoryMaxMB),
        },
        Devices = task.Devices?.Where(device => device.DeviceIDs is not null).ToList(),
    };
}
