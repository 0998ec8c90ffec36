using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The resource usage of an allocation's tasks, in the form that its client reports.</summary>
internal sealed class AllocationStats(NodeLoad load)
{
    private const long MiB = 1L << 20;

    /// <param name="alloc">The allocation.</param>
    /// <param name="task">The name of a task, or an empty string for all.</param>
    public byte[] Of(Allocation alloc, string task = "") => WireBytes.Of(alloc, (w, one) => Write(w, one, task));

    private void Write(GoWriter w, Allocation alloc, string only)
    {
        var share = load.Of(alloc);
        var now = Timestamp.FromDateTimeOffset(load.Now).ToUnixNanoseconds();
        var tasks = (alloc.AllocatedResources?.Tasks ?? new Dictionary<string, AllocatedTaskResources>())
            .Where(task => only.Length == 0 || task.Key == only)
            .ToDictionary();
        w.BeginObject();
        WriteUsage(
            w,
            tasks.Values.Sum(task => task.Cpu.CpuShares) * share,
            (long)(tasks.Values.Sum(task => task.Memory.MemoryMB) * MiB * share),
            share);
        w.Name("Tasks"u8);
        w.BeginObject();
        foreach (var (name, task) in tasks)
        {
            w.Name(name);
            w.BeginObject();
            WriteUsage(w, task.Cpu.CpuShares * share, (long)(task.Memory.MemoryMB * MiB * share), share);
            w.Member("Timestamp"u8, now);
            w.MemberOrNull("Pids"u8, null);
            w.EndObject();
        }

        w.EndObject();
        w.Member("Timestamp"u8, now);
        w.EndObject();
    }

    private static void WriteUsage(GoWriter w, double ticks, long memory, double share)
    {
        w.Name("ResourceUsage"u8);
        w.BeginObject();
        w.Name("MemoryStats"u8);
        w.BeginObject();
        w.Member("RSS"u8, memory);
        w.Member("Usage"u8, memory);
        w.Member("MaxUsage"u8, memory);
        w.List("Measured"u8, ["RSS", "Usage", "Max Usage"]);
        w.EndObject();
        w.Name("CpuStats"u8);
        w.BeginObject();
        w.Member("SystemMode"u8, (double?)(25 * share));
        w.Member("UserMode"u8, (double?)(75 * share));
        w.Member("TotalTicks"u8, (double?)ticks);
        w.Member("Percent"u8, (double?)(100 * share));
        w.List("Measured"u8, ["System Mode", "User Mode", "Percent"]);
        w.EndObject();
        w.EndObject();
    }
}
