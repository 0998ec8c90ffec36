using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Calculates the load of a simulated machine from its allocations and a value that changes with the cluster's clock.</summary>
internal sealed class NodeLoad(
    StateStore store, [ClusterTime] TimeProvider clock, SeededRandom random, NodeAgentStates agents, MachineFacts machines)
{
    private const double Idle = 0.06;
    private const double DiskShare = 0.31;
    private const double WaveHeight = 0.04;
    private const double WaveSeconds = 90;
    private const long MiB = 1L << 20;

    public DateTimeOffset Now => clock.GetUtcNow();

    /// <summary>Gets the CPU, memory and disk usage of a node, each from 0 to 1.</summary>
    public (double Cpu, double Memory, double Disk) Of(Node node)
    {
        var key = UuidKey.Of(node.ID);
        var (cpu, memory) = SumRequested(store.Current, key);
        var wave = WaveOf(key);
        var set = agents.Of(key).Usage;
        return (
            set.Cpu ?? Share(cpu, node.NodeResources?.Cpu?.CpuShares ?? 0, wave),
            set.Memory ?? Share(memory, node.NodeResources?.Memory?.MemoryMB ?? 0, wave / 2),
            set.Disk ?? DiskShare);
    }

    /// <summary>Gets the usage of a <see cref="RunningTasks">running task</see>, which is about half of what it has requested.</summary>
    public TaskUsage Of(Allocation alloc, AllocatedTaskResources requested)
    {
        var share = 0.5 + (5 * WaveOf(UuidKey.Of(alloc.ID)));
        var ticks = requested.Cpu.CpuShares * share;
        var node = store.Current.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record;
        return new TaskUsage(ticks, 100 * ticks / MHzPerCoreOf(node?.NodeResources), (long)(requested.Memory.MemoryMB * MiB * share));
    }

    /// <summary>Gets the number of cores that a machine reports, at least one.</summary>
    public static int CoresOf(NodeResources? resources) => resources is null ? 1 : MachineSize.CoresOf(resources.Cpu) ?? 1;

    /// <summary>Gets the seconds since the boot of a node's machine, at least one.</summary>
    public long UptimeOf(Node node)
    {
        // A node of an imported state can lack its time. Its machine has not run since 1970.
        var now = node.StatusUpdatedAt == 0 ? 1 : Now.ToUnixTimeSeconds();
        return Math.Max(1, now - machines.BootOf(node));
    }

    // The control API can place an allocation on a node without resources.
    private static double MHzPerCoreOf(NodeResources? resources) =>
        resources is { Cpu.CpuShares: > 0 and var mhz } ? (double)mhz / CoresOf(resources) : MachineSize.TypicalMHzPerCore;

    private static double Share(long requested, long all, double wave) =>
        Math.Clamp(Idle + wave + (all > 0 ? 0.7 * requested / all : 0), 0.01, 0.99);

    private static (long Cpu, long Memory) SumRequested(Snapshot state, UuidKey node)
    {
        var (cpu, memory) = (0L, 0L);
        foreach (var alloc in state.AllocsOnNode(node))
        {
            foreach (var (_, task) in RunningTasks.Of(alloc))
            {
                cpu += task.Cpu.CpuShares;
                memory += task.Memory.MemoryMB;
            }
        }

        return (cpu, memory);
    }

    private double WaveOf(UuidKey key) =>
        WaveHeight * Math.Sin(2 * Math.PI * ((Now.ToUnixTimeMilliseconds() / 1000.0 / WaveSeconds) + random.Fraction(key, 0)));
}

/// <summary>The usage of one task, or the sum of several.</summary>
/// <param name="Ticks">The CPU usage in MHz.</param>
/// <param name="Percent">The CPU usage. Nomad: 100 percent are one core.</param>
/// <param name="Memory">The memory usage in bytes.</param>
internal readonly record struct TaskUsage(double Ticks, double Percent, long Memory)
{
    public double UserPercent => 0.75 * Percent;

    public double SystemPercent => 0.25 * Percent;

    public static TaskUsage operator +(TaskUsage left, TaskUsage right) =>
        new(left.Ticks + right.Ticks, left.Percent + right.Percent, left.Memory + right.Memory);
}
