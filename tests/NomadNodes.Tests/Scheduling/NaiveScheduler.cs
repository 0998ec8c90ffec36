using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>
/// The rules of placement once more, as plainly as they can be said: everything is counted anew for each node and each placement. It knows
/// the constraints and scorers that <see cref="RandomFleet"/> makes.
/// </summary>
internal sealed class NaiveScheduler(IReadOnlyCollection<Node> nodes, IEnumerable<Allocation> stored, Job job, bool spreads)
{
    private readonly List<Allocation> _allocs = [.. stored];

    public void Take(Allocation placed) => _allocs.Add(placed);

    public void End(string allocId) => _allocs.RemoveAll(alloc => alloc.ID == allocId);

    /// <summary>The score of each node that the group could be placed on.</summary>
    public Dictionary<string, double> Scores(TaskGroup group) =>
        nodes.Where(node => IsFeasible(node, group) && HasCapacity(node, group)).ToDictionary(node => node.ID, node => Score(node, group));

    public bool IsFeasible(Node node, TaskGroup group)
    {
        if (node.Status != "ready" || node.DrainStrategy is not null || node.SchedulingEligibility != "eligible")
        {
            return false;
        }

        if (job.NodePool != "all" && job.NodePool != node.NodePool)
        {
            return false;
        }

        if (!job.Datacenters!.Any(glob =>
            glob == node.Datacenter
            || glob == "*"
            || (glob.EndsWith('*') && node.Datacenter.StartsWith(glob[..^1], StringComparison.Ordinal))))
        {
            return false;
        }

        return (job.Constraints ?? []).Concat(group.Constraints ?? []).All(constraint => Holds(constraint, node, group));
    }

    private bool Holds(Constraint constraint, Node node, TaskGroup group) => constraint.Operand switch
    {
        "distinct_hosts" => !_allocs.Exists(alloc => alloc.JobID == job.ID && alloc.NodeID == node.ID && Lives(alloc)),
        "distinct_property" =>
            Value(constraint.LTarget, node) is { } value
            && CountOn(other => Value(constraint.LTarget, other) == value) < int.Parse(constraint.RTarget, CultureInfo.InvariantCulture),
        "=" => Value(constraint.LTarget, node) == constraint.RTarget,
        "!=" => Value(constraint.LTarget, node) != constraint.RTarget,
        "is_set" => Value(constraint.LTarget, node) is not null,
        _ => throw new InvalidOperationException($"{constraint.Operand} for {group.Name}"),
    };

    private static string? Value(string target, Node node) => target switch
    {
        "${meta.rack}" => node.Meta!.GetValueOrDefault("rack"),
        "${node.class}" => node.NodeClass,
        "${node.unique.name}" => node.Name,
        _ => throw new InvalidOperationException(target),
    };

    /// <summary>Counts the allocations of the job on the matching nodes.</summary>
    private int CountOn(Func<Node, bool> matches) =>
        _allocs.Count(alloc =>
            alloc.JobID == job.ID && Lives(alloc) && nodes.FirstOrDefault(node => node.ID == alloc.NodeID) is { } node && matches(node));

    private static bool Lives(Allocation alloc) =>
        alloc.DesiredStatus == "run" && alloc.ClientStatus is "pending" or "running" or "unknown";

    private static bool HoldsResources(Allocation alloc) => alloc.ClientStatus is "pending" or "running" or "unknown";

    private (long Cpu, long Memory, long Disk) Used(Node node)
    {
        var here = _allocs.Where(alloc => alloc.NodeID == node.ID && HoldsResources(alloc)).Select(alloc => alloc.Resources!).ToList();
        return (here.Sum(one => one.CPU), here.Sum(one => one.MemoryMB), here.Sum(one => one.DiskMB));
    }

    private bool HasCapacity(Node node, TaskGroup group)
    {
        var (cpu, memory, disk) = Used(node);
        var (has, reserved) = (node.NodeResources!, node.ReservedResources!);
        return cpu + group.Tasks!.Sum(task => task.Resources!.CPU) <= has.Cpu.CpuShares - reserved.Cpu.CpuShares
            && memory + group.Tasks!.Sum(task => task.Resources!.MemoryMB) <= has.Memory.MemoryMB - reserved.Memory.MemoryMB
            && disk + group.EphemeralDisk!.SizeMB <= has.Disk.DiskMB - reserved.Disk.DiskMB;
    }

    private double Score(Node node, TaskGroup group)
    {
        var scores = new List<double> { Binpack(node, group) };
        var others =
            _allocs.Count(alloc => alloc.JobID == job.ID && alloc.TaskGroup == group.Name && alloc.NodeID == node.ID && Lives(alloc));
        if (others > 0)
        {
            scores.Add(-(others + 1.0) / group.Count);
        }

        var affinities = (job.Affinities ?? []).Concat(group.Affinities ?? []).ToList();
        if (affinities.Count > 0)
        {
            scores.Add(
                affinities.Where(one => Value(one.LTarget, node) == one.RTarget).Sum(one => one.Weight)
                    / (double)affinities.Sum(one => Math.Abs(one.Weight)));
        }

        scores.AddRange((job.Spreads ?? []).Select(spread => Spread(spread, node, group)).Where(score => score != 0));
        return scores.Average();
    }

    private double Binpack(Node node, TaskGroup group)
    {
        var (cpu, memory, _) = Used(node);
        var f1 = 1
            - (double)(cpu + group.Tasks!.Sum(task => task.Resources!.CPU))
                / (node.NodeResources!.Cpu.CpuShares - node.ReservedResources!.Cpu.CpuShares);
        var f2 = 1
            - (double)(memory + group.Tasks!.Sum(task => task.Resources!.MemoryMB))
                / (node.NodeResources.Memory.MemoryMB - node.ReservedResources.Memory.MemoryMB);
        var sum = Math.Pow(10, f1) + Math.Pow(10, f2);
        return Math.Min(18, Math.Max(0, spreads ? sum - 2 : 20 - sum)) / 18;
    }

    private double Spread(Spread spread, Node node, TaskGroup group)
    {
        if (Value(spread.Attribute, node) is not { } here)
        {
            return -1;
        }

        // All jobs have one group.
        var there = CountOn(other => Value(spread.Attribute, other) == here);
        if (spread.SpreadTarget is not { Count: > 0 })
        {
            var used = nodes.Select(other => Value(spread.Attribute, other)).OfType<string>().Distinct()
                .Select(value => CountOn(other => Value(spread.Attribute, other) == value)).Where(count => count > 0).ToList();
            return used.Count == 0 ? 0
                : there == 0 ? 1
                : there > used.Min() ? (used.Min() - there) / (double)used.Min()
                : used.Max() > there ? (used.Max() - there) / (double)there : -1;
        }

        var named = spread.SpreadTarget.Select(target => target.Value).ToList();
        if (!named.Contains(here))
        {
            there = CountOn(other => Value(spread.Attribute, other) is { } value && !named.Contains(value));
        }

        var percent = spread.SpreadTarget.FirstOrDefault(target => target.Value == here)?.Percent
            ?? 100 - spread.SpreadTarget.Sum(target => target.Percent);
        var desired = percent / 100.0 * group.Count;
        return desired == 0 ? -1 : (desired - there - 1) / desired;
    }
}
