using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The sizes of a generated machine, from which its resources and its attributes follow.</summary>
/// <param name="MHz">The CPU of all cores together.</param>
/// <param name="ReservedMHz">The part of the CPU that jobs cannot use.</param>
internal readonly record struct MachineSize(long MHz, long ReservedMHz, int Cores, long MemoryMB, long DiskMB)
{
    public const int TypicalMHzPerCore = 2500;

    // A node lists each of its cores, and a test can send a huge CPU so that every job fits.
    private const int MaxGeneratedCores = 1024;

    private static readonly int[] TypicalCores = [4, 8, 16];

    /// <summary>Gets the sizes that a requested node has. Its ID selects those that it leaves out. A size of 0 is not left out.</summary>
    public static MachineSize Of(UuidKey id, NodeResources sent, NodeReservedResources reserved)
    {
        var typicalCores = TypicalCores[(uint)id.Low % TypicalCores.Length];
        var cpu = CpuTopology.Cpu(sent);
        var mhz = ReferenceEquals(cpu, NodeCpuResources.Empty) ? typicalCores * TypicalMHzPerCore : cpu.CpuShares;
        return new MachineSize(
            mhz,
            reserved.Cpu.CpuShares,
            CoresOf(cpu) ?? (int)Math.Clamp(Math.Ceiling((double)mhz / TypicalMHzPerCore), 1, MaxGeneratedCores),
            ReferenceEquals(sent.Memory, NodeMemoryResources.Empty) ? typicalCores * 4096 : sent.Memory.MemoryMB,
            ReferenceEquals(sent.Disk, NodeDiskResources.Empty) ? typicalCores * 25_000 : sent.Disk.DiskMB);
    }

    /// <summary>Gets the number of cores, or null if there are none. Nomad: the list of cores takes precedence over their number.</summary>
    public static int? CoresOf(NodeCpuResources cpu) => cpu switch
    {
        { ReservableCpuCores.Count: > 0 and var listed } => listed,
        { TotalCpuCores: > 0 } => cpu.TotalCpuCores,
        _ => null,
    };
}
