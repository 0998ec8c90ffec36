using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>An amount of resources: CPU in MHz, memory in MB and disk space in MB.</summary>
internal readonly record struct Amount(long Cpu, long Memory, long Disk)
{
    public static Amount operator +(Amount left, Amount right) =>
        new(Sum(left.Cpu, right.Cpu), Sum(left.Memory, right.Memory), Sum(left.Disk, right.Disk));

    public static Amount operator -(Amount left, Amount right) =>
        new(left.Cpu - right.Cpu, left.Memory - right.Memory, left.Disk - right.Disk);

    /// <summary>Gets the maximum resources that an allocation uses at one time. Nomad: reserved cores count in every phase.</summary>
    internal static Amount Of(Allocation alloc)
    {
        if (alloc.AllocatedResources is not { } held)
        {
            return alloc.Resources is { } sum ? new Amount(sum.CPU, sum.MemoryMB, sum.DiskMB) : default;
        }

        var phases = new PhaseSum();
        var always = new Amount(0, 0, held.Shared.DiskMB);
        foreach (var (name, task) in held.Tasks ?? EmptyTasks)
        {
            var hasCores = task.Cpu.ReservedCores is { Count: > 0 };
            always += new Amount(hasCores ? task.Cpu.CpuShares : 0, 0, 0);
            phases.Add(
                held.TaskLifecycles?.GetValueOrDefault(name), new Amount(hasCores ? 0 : task.Cpu.CpuShares, task.Memory.MemoryMB, 0));
        }

        return phases.Total() + always;
    }

    internal static Amount Max(Amount left, Amount right) =>
        new(Math.Max(left.Cpu, right.Cpu), Math.Max(left.Memory, right.Memory), Math.Max(left.Disk, right.Disk));

    private static readonly Dictionary<string, AllocatedTaskResources> EmptyTasks = [];

    // A sum of two large numbers that became negative would fit everywhere.
    internal static long Sum(long left, long right) => left > 0 && right > long.MaxValue - left ? long.MaxValue : left + right;
}

/// <summary>
/// The maximum resources of tasks that do not all run at the same time. Prestart tasks run before the main tasks, poststop tasks run after
/// them, and poststart tasks beside them. Nomad: a prestart sidecar counts before and beside the main tasks, but not after them.
/// </summary>
internal struct PhaseSum
{
    private Amount _before;
    private Amount _main;
    private Amount _after;

    internal void Add(TaskLifecycleConfig? lifecycle, Amount amount)
    {
        switch (lifecycle)
        {
            case { Hook: "prestart", Sidecar: true }:
                _before += amount;
                _main += amount;
                break;
            case { Hook: "prestart" }:
                _before += amount;
                break;
            case { Hook: "poststop" }:
                _after += amount;
                break;
            default:
                _main += amount;
                break;
        }
    }

    internal readonly Amount Total() => Amount.Max(_before, Amount.Max(_main, _after));
}
