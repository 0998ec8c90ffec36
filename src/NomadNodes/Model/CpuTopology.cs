namespace NomadNodes.Model;

/// <summary>Converts between the two forms of a node's CPU data: the sums in Cpu and the cores in Topology.</summary>
internal static class CpuTopology
{
    private const byte SelfDistance = 10;

    // A fleet has few sizes of machines, so its nodes share their topologies. Another size can take the place of one.
    private static readonly MadeTopology?[] Recent = new MadeTopology?[61];

    /// <summary>
    /// Calculates the sums from the cores of the topology. Nomad: disabled cores are included, and the withheld compute is ignored. Returns
    /// the existing Cpu if there are no cores or if it has the same values.
    /// </summary>
    internal static NodeCpuResources Cpu(NodeResources resources)
    {
        if (resources.Processors.Topology is not { Cores: { Count: > 0 } cores } topology)
        {
            return resources.Cpu;
        }

        var usable = UsableIds(cores);
        var shares = topology.OverrideTotalCompute;
        for (var i = 0; topology.OverrideTotalCompute == 0 && i < cores.Count; i++)
        {
            shares += cores[i].Speed;
        }

        var derived = new NodeCpuResources
        {
            CpuShares = unchecked((long)shares),
            TotalCpuCores = (ushort)usable.Length,
            ReservableCpuCores = usable,
        };
        return Same(resources.Cpu, derived) ? resources.Cpu : derived;
    }

    /// <summary>Creates the topology for a client that reported only sums: one NUMA node whose cores have equal shares.</summary>
    internal static NodeProcessorResources Made(NodeCpuResources cpu)
    {
        ref var place = ref Recent[(ulong)cpu.CpuShares % (ulong)Recent.Length];
        return (place is { } known && Same(known.Cpu, cpu) ? known : place = new(cpu, new() { Topology = Make(cpu) })).Processors;
    }

    internal static ushort[] CoreIds(int count)
    {
        var ids = new ushort[count];
        for (var id = 0; id < count; id++)
        {
            ids[id] = (ushort)id;
        }

        return ids;
    }

    // Without LINQ, because this runs for each write of a node. Clients report their cores in order.
    private static ushort[] UsableIds(IReadOnlyList<Core> cores)
    {
        var (ids, count, isSorted) = (new ushort[cores.Count], 0, true);
        foreach (var core in cores)
        {
            if (!core.Disable)
            {
                isSorted &= count == 0 || ids[count - 1] <= core.ID;
                ids[count++] = core.ID;
            }
        }

        if (!isSorted)
        {
            Array.Sort(ids, 0, count);
        }

        return count == ids.Length ? ids : ids[..count];
    }

    private static Topology Make(NodeCpuResources cpu)
    {
        var ids = cpu.ReservableCpuCores is { Count: > 0 } reservable
            ? [.. reservable]
            : CoreIds(cpu.TotalCpuCores);
        var speed = unchecked((ulong)(cpu.CpuShares / ids.Length));
        return new()
        {
            Nodes = [0],
            Distances = [new[] { SelfDistance }],
            Cores = [.. ids.Select(id => new Core { ID = id, Grade = true, GuessSpeed = speed })],
            OverrideTotalCompute = unchecked((ulong)cpu.CpuShares),
            // Nomad: the numbers are unsigned, so a division with a remainder overflows.
            OverrideWitholdCompute = unchecked(speed * cpu.TotalCpuCores - (ulong)cpu.CpuShares),
        };
    }

    private static bool Same(NodeCpuResources left, NodeCpuResources right)
        => left.CpuShares == right.CpuShares
            && left.TotalCpuCores == right.TotalCpuCores
            && (left.ReservableCpuCores is { } one && right.ReservableCpuCores is { } other
                ? one.SequenceEqual(other)
                : ReferenceEquals(left.ReservableCpuCores, right.ReservableCpuCores));

    private sealed record MadeTopology(NodeCpuResources Cpu, NodeProcessorResources Processors);
}
