using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.Clutter;

/// <summary>Decides how much of each disk clutter occupies, so that it is the scarcest resource and still keeps no work away.</summary>
internal sealed class FullDisks
{
    // The free share of a disk, relative to that of the CPU or the memory, whichever is scarcer.
    private const double RelativeFreeShare = 0.2;

    private readonly WriteTransaction _write;
    private readonly List<KeyValuePair<Amount, int>> _movable;

    /// <param name="members">The nodes of the pool.</param>
    public FullDisks(WriteTransaction write, List<Node> members)
    {
        _write = write;
        _movable = [.. members.SelectMany(LiveOn).Where(ClutterJobs.CanMove).CountBy(Amount.Of)];
    }

    /// <summary>Gets the space in MB.</summary>
    public long SpaceToOccupy(Node node)
    {
        var room = NodeCapacity.RoomOf(node);
        var free = room - UsedOn(node);
        var share = RelativeFreeShare * Math.Min(Share(free.Cpu, room.Cpu), Share(free.Memory, room.Memory));
        return (long)Math.Max(0, free.Disk - Math.Max(share * room.Disk, SpaceForOtherWork(node, free)));
    }

    public double UsedShare(Node node) => Share(UsedOn(node).Disk, NodeCapacity.RoomOf(node).Disk);

    private static double Share(long part, long all) => all > 0 ? Math.Clamp((double)part / all, 0, 1) : 0;

    private static long TimesIn(long free, long needed) => needed > 0 ? Math.Max(0, free / needed) : long.MaxValue;

    /// <summary>Gets an upper bound of the disk space for the work of other nodes that fits into the free CPU and memory.</summary>
    private double SpaceForOtherWork(Node node, Amount free)
    {
        var own = LiveOn(node).Where(ClutterJobs.CanMove).CountBy(Amount.Of).ToDictionary();
        var space = 0.0;
        foreach (var (size, count) in _movable)
        {
            var fitting = Math.Min(TimesIn(free.Cpu, size.Cpu), TimesIn(free.Memory, size.Memory));
            space += (double)size.Disk * Math.Min(fitting, count - own.GetValueOrDefault(size));
        }

        return space;
    }

    private Amount UsedOn(Node node) => LiveOn(node).Aggregate(default(Amount), (sum, alloc) => sum + Amount.Of(alloc));

    private IEnumerable<Allocation> LiveOn(Node node) => _write.AllocsOnNode(UuidKey.Of(node.ID)).Where(alloc => !alloc.IsTerminal);
}
