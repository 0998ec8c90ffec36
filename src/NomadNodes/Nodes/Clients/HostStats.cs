using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The resource usage of a node's machine, in the form that its client reports.</summary>
internal sealed class HostStats(NodeLoad load)
{
    public byte[] Of(Node node) => WireBytes.Of(HostFigures.Of(node, load), Write);

    private void Write(GoWriter w, HostFigures host)
    {
        w.BeginObject();
        WriteMemory(w, host);
        WriteCpus(w, host);
        w.Name("DiskStats"u8);
        w.BeginArray();
        WriteDisk(w, host);
        w.EndArray();
        w.Name("AllocDirStats"u8);
        WriteDisk(w, host);
        w.Numbers<long>("DeviceStats"u8, []);
        w.Member("Uptime"u8, host.Uptime);
        w.Member("Timestamp"u8, Timestamp.FromDateTimeOffset(load.Now).ToUnixNanoseconds());
        w.Member("CPUTicksConsumed"u8, (double?)host.Ticks);
        w.EndObject();
    }

    private static void WriteMemory(GoWriter w, in HostFigures host)
    {
        w.Name("Memory"u8);
        w.BeginObject();
        w.Member("Total"u8, host.MemoryTotal);
        w.Member("Available"u8, host.MemoryAvailable);
        w.Member("Used"u8, host.MemoryUsed);
        w.Member("Free"u8, host.MemoryFree);
        w.EndObject();
    }

    private static void WriteCpus(GoWriter w, in HostFigures host)
    {
        w.Name("CPU"u8);
        w.BeginArray();
        for (var core = 0; core < host.Cores; core++)
        {
            w.BeginObject();
            w.Member("CPU"u8, $"cpu{core}");
            w.Member("User"u8, (double?)(75 * host.Cpu));
            w.Member("System"u8, (double?)(25 * host.Cpu));
            w.Member("Idle"u8, (double?)(100 - (100 * host.Cpu)));
            w.Member("TotalPercent"u8, (double?)(100 * host.Cpu));
            w.Member("TotalTicks"u8, (double?)(host.Ticks / host.Cores));
            w.EndObject();
        }

        w.EndArray();
    }

    private static void WriteDisk(GoWriter w, in HostFigures host)
    {
        w.BeginObject();
        w.Member("Device"u8, host.Device);
        w.Member("Mountpoint"u8, HostFigures.Mountpoint);
        w.Member("Size"u8, host.DiskSize);
        w.Member("Used"u8, host.DiskUsed);
        w.Member("Available"u8, host.DiskAvailable);
        w.Member("UsedPercent"u8, (double?)host.DiskPercent);
        w.Member("InodesUsedPercent"u8, (double?)host.InodesPercent);
        w.EndObject();
    }
}

/// <summary>The resource usage of a node's machine at one time. Sizes are in bytes.</summary>
/// <param name="Cpu">The CPU usage, from 0 to 1.</param>
/// <param name="Cores">The number of cores, at least one.</param>
/// <param name="Ticks">The CPU usage in MHz.</param>
/// <param name="MemoryTotal">The memory of the machine.</param>
/// <param name="MemoryUsed">The memory that processes use.</param>
/// <param name="Device">The device of the disk.</param>
/// <param name="DiskSize">The size of the disk.</param>
/// <param name="DiskUsed">The used disk space.</param>
/// <param name="Uptime">The uptime in seconds, at least one.</param>
internal readonly record struct HostFigures(
    double Cpu, int Cores, double Ticks, long MemoryTotal, long MemoryUsed, string Device, long DiskSize, long DiskUsed, long Uptime)
{
    /// <summary>The mount point of the only disk that Nomad's clients show.</summary>
    public const string Mountpoint = "/";

    private const long MiB = 1L << 20;

    public long MemoryAvailable => MemoryTotal - MemoryUsed;

    public long MemoryFree => MemoryAvailable / 2;

    public long DiskAvailable => DiskSize - DiskUsed;

    public double DiskPercent => 100.0 * DiskUsed / Math.Max(1, DiskSize);

    public double InodesPercent => DiskPercent / 10;

    public static HostFigures Of(Node node, NodeLoad load)
    {
        var (cpu, memory, diskShare) = load.Of(node);
        var resources = node.NodeResources;
        var total = (resources?.Memory?.MemoryMB ?? 0) * MiB;
        var disk = (resources?.Disk?.DiskMB ?? 0) * MiB;
        return new HostFigures(
            cpu,
            NodeLoad.CoresOf(resources),
            cpu * (resources?.Cpu?.CpuShares ?? 0),
            total,
            (long)(memory * total),
            node.Attributes?.GetValueOrDefault("unique.storage.volume") ?? "/dev/sda1",
            disk,
            (long)(diskShare * disk),
            load.UptimeOf(node));
    }
}
