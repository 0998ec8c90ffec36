using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Selects the allocations of less important jobs that must leave a full node, so that a group fits.</summary>
internal sealed class Preemptor(EvaluationRun run, GroupResources resources)
{
    /// <summary>Nomad: the priority of an evicted job is lower by at least this number.</summary>
    private const long PriorityGap = 10;

    /// <summary>
    /// Returns null if evictions do not help. Nomad: the users of static ports are selected first, then those of devices, then those of
    /// CPU, memory and disk. Nothing is evicted for reserved cores, or while two allocations have the same port.
    /// </summary>
    internal Eviction? Find(PlacementNode node)
    {
        List<Allocation> candidates = [.. run.State.AllocsOnNode(node.Node.ID).Where(MayEvict)];
        if (candidates.Count == 0 || node.Usage.HasPortCollision)
        {
            return null;
        }

        List<NodePort> ports = [.. StaticPortsToFree(node, candidates)];
        var victims = candidates.FindAll(alloc => ports.Exists(UsageOf(alloc, node).Ports.Contains));
        if (!AddDeviceUsers(node, [.. candidates.Except(victims)], victims))
        {
            return null;
        }

        // Nomad: the score of the node includes the allocations that are evicted for their size.
        var rest = node.Without(victims);
        var exhausted = Fit.Exhausted(resources, rest);
        if (exhausted is Fit.Cpu or Fit.Memory or Fit.Disk or Fit.Allocs && BySize(rest, candidates.Except(victims)) is { } large)
        {
            return new Eviction([.. victims, .. large], exhausted == Fit.Allocs ? null : rest.Usage.Used);
        }

        return exhausted is null ? new Eviction(victims, rest.Usage.Used) : null;
    }

    private bool MayEvict(Allocation alloc) =>
        !alloc.IsClientTerminal
        && alloc.Job?.Priority <= run.Job!.Priority - PriorityGap
        && (alloc.JobID != run.Job.ID || alloc.Namespace != run.Job.Namespace)
        && !run.Plan.Ends(alloc.ID);

    /// <summary>For each static port without a free address, gets the first address on which a candidate holds it.</summary>
    private IEnumerable<NodePort> StaticPortsToFree(PlacementNode node, List<Allocation> candidates) =>
        from request in resources.Ports
        where request is { IsStatic: true, Port.IgnoreCollision: false }
        let ports = node.Capacity.AddressesOf(request).ConvertAll(address => new NodePort(address, (int)request.Port.Value))
        where ports.TrueForAll(port => node.Capacity.IsTaken(port, node.Usage))
        from port in ports.Where(port => candidates.Exists(alloc => UsageOf(alloc, node).Ports.Contains(port))).Take(1)
        select port;

    /// <summary>Adds users of devices by their priority, and then keeps as few as possible. Returns whether the devices suffice.</summary>
    private bool AddDeviceUsers(PlacementNode node, List<Allocation> candidates, List<Allocation> victims)
    {
        var rest = node.Without(victims);
        if (HasDevices(rest))
        {
            return true;
        }

        // Nomad: a device that was passed on cannot be taken again until its earlier user has ended.
        var users = candidates
            .Where(alloc => UsageOf(alloc, node).Devices.Held is { Count: > 0 } held && !rest.Usage.Devices.IsAnyShared(held))
            .OrderBy(alloc => alloc.Job!.Priority);
        if (TakeUntil(rest, users, HasDevices) is not { } enough)
        {
            return false;
        }

        victims.AddRange(TakeUntil(rest, enough.OrderByDescending(alloc => UsageOf(alloc, node).Devices.Held.Count), HasDevices)!);
        return true;
    }

    /// <summary>
    /// Nomad: the lowest priority comes first, and within it the allocation whose size is closest to what is still missing. A second pass
    /// begins with the selected allocation whose size differs most from the request, and ends as soon as the group fits.
    /// </summary>
    private List<Allocation>? BySize(PlacementNode node, IEnumerable<Allocation> candidates)
    {
        var wanted = resources.On(node.Capacity, node.Usage);
        return TakeUntil(node, ClosestFirst(candidates, wanted), Fits) is { } enough
            ? TakeUntil(node, enough.OrderByDescending(alloc => Distance(wanted, alloc)), Fits)
            : null;
    }

    private static IEnumerable<Allocation> ClosestFirst(IEnumerable<Allocation> candidates, Amount missing)
    {
        foreach (var equals in candidates.GroupBy(alloc => alloc.Job!.Priority).OrderBy(group => group.Key))
        {
            var left = equals.ToList();
            while (left.MinBy(alloc => Distance(missing, alloc)) is { } closest)
            {
                left.RemoveAll(alloc => alloc.ID == closest.ID);
                missing -= Amount.Of(closest);
                yield return closest;
            }
        }
    }

    /// <summary>Gets the first allocations without which the node meets a condition, or null if it never does.</summary>
    private static List<Allocation>? TakeUntil(PlacementNode node, IEnumerable<Allocation> allocs, Func<PlacementNode, bool> isEnough)
    {
        var rest = node.Without([]);
        List<Allocation> taken = [];
        foreach (var alloc in allocs)
        {
            taken.Add(alloc);
            rest.Free(alloc);
            if (isEnough(rest))
            {
                return taken;
            }
        }

        return null;
    }

    private bool Fits(PlacementNode node) => Fit.Exhausted(resources, node) is null;

    private bool HasDevices(PlacementNode node) => Fit.ExhaustedDevices(resources, node.Node, node.Usage) is null;

    private static double Distance(Amount wanted, Allocation alloc)
    {
        var used = Amount.Of(alloc);
        return Square(wanted.Memory, used.Memory) + Square(wanted.Cpu, used.Cpu) + Square(wanted.Disk, used.Disk);

        static double Square(long wanted, long used) => wanted > 0 ? Math.Pow(1 - ((double)used / wanted), 2) : 0;
    }

    private static NodeUsage UsageOf(Allocation alloc, PlacementNode node)
    {
        var usage = new NodeUsage(node.Node);
        usage.Add(alloc);
        return usage;
    }
}

/// <summary>The allocations that make room on a node.</summary>
/// <param name="Victims">The allocations. There is at least one.</param>
/// <param name="Used">The usage from which the binpack score is calculated. Nomad: a node at its limit of allocations has none.</param>
internal sealed record Eviction(IReadOnlyList<Allocation> Victims, Amount? Used)
{
    /// <summary>Gets a score near 1 that falls with the highest priority among the allocations, and with their number.</summary>
    internal double Score
    {
        get
        {
            double highest = Math.Max(1, Victims.Max(alloc => alloc.Job!.Priority));
            var cost = highest + (Victims.Sum(alloc => (double)alloc.Job!.Priority) / highest);
            return 1 / (1 + Math.Exp(0.0048 * (cost - 2048)));
        }
    }
}
