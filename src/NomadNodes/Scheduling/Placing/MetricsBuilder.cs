using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Counts the results of the nodes during a placement.</summary>
internal sealed class MetricsBuilder
{
    /// <summary>The approximate time that a real scheduler needs for a node. The simulated one does not measure its time.</summary>
    private const long NanosecondsPerNode = 10_000;

    private Dictionary<string, long>? _classFiltered;
    private Dictionary<string, long>? _constraintFiltered;
    private Dictionary<string, long>? _classExhausted;
    private Dictionary<string, long>? _dimensionExhausted;
    private long _evaluated;
    private long _filtered;
    private long _exhausted;

    /// <param name="by">1 to count a node, or -1 to remove it.</param>
    internal void Evaluate(int by = 1) => _evaluated += by;

    internal void Filter(Node node, string reason, int by = 1)
    {
        _evaluated += by;
        _filtered += by;
        Count(ref _classFiltered, node.NodeClass, by);
        Count(ref _constraintFiltered, reason, by);
    }

    internal void Exhaust(Node node, string dimension, int by = 1)
    {
        _evaluated += by;
        _exhausted += by;
        Count(ref _classExhausted, node.NodeClass, by);
        Count(ref _dimensionExhausted, dimension, by);
    }

    internal void Add(MetricsBuilder other)
    {
        _evaluated += other._evaluated;
        _filtered += other._filtered;
        _exhausted += other._exhausted;
        _classFiltered = Sum([_classFiltered, other._classFiltered]);
        _constraintFiltered = Sum([_constraintFiltered, other._constraintFiltered]);
        _classExhausted = Sum([_classExhausted, other._classExhausted]);
        _dimensionExhausted = Sum([_dimensionExhausted, other._dimensionExhausted]);
    }

    /// <summary>Creates a copy with the same counts.</summary>
    internal MetricsBuilder Copy() => new()
    {
        _evaluated = _evaluated,
        _filtered = _filtered,
        _classFiltered = _classFiltered is null ? null : new(_classFiltered),
        _constraintFiltered = _constraintFiltered is null ? null : new(_constraintFiltered),
    };

    internal AllocMetric Placed(PlacementPool pool, IReadOnlyList<NodeScoreMeta> scores) => Build(pool) with { ScoreMetaData = scores };

    internal AllocMetric Failed(PlacementPool pool, TaskGroup group) =>
        Build(pool) with { ResourcesExhausted = _dimensionExhausted is null ? null : RequestedBy(group) };

    /// <summary>Combines the metrics of a system job's filtered nodes. Nomad: the counts of the node pool are left out.</summary>
    internal static AllocMetric Merge(IReadOnlyList<AllocMetric> filtered) => new()
    {
        NodesEvaluated = filtered.Sum(metric => metric.NodesEvaluated),
        NodesFiltered = filtered.Sum(metric => metric.NodesFiltered),
        // Nomad: the map exists as soon as two nodes are combined, even if they have no class.
        ClassFiltered = Sum(filtered.Select(metric => metric.ClassFiltered)) ?? (filtered.Count > 1 ? [] : null),
        ConstraintFiltered = Sum(filtered.Select(metric => metric.ConstraintFiltered)),
        AllocationTime = filtered.Sum(metric => metric.AllocationTime),
    };

    /// <summary>
    /// Adds further allocations of the group that could not be placed. Nomad: they are only counted, with the amount of the exhausted
    /// resources that they requested.
    /// </summary>
    internal static AllocMetric Coalesce(AllocMetric failure, TaskGroup group, int count = 1) => failure with
    {
        CoalescedFailures = failure.CoalescedFailures + count,
        ResourcesExhausted = failure.ResourcesExhausted?.ToDictionary(
            entry => entry.Key,
            entry => Sum(entry.Value, (group.Tasks ?? []).FirstOrDefault(task => task.Name == entry.Key)?.Resources, count)),
    };

    private static Resources Sum(Resources exhausted, Resources? requested, int count) => exhausted with
    {
        CPU = exhausted.CPU > 0 ? exhausted.CPU + (count * (requested?.CPU ?? 0)) : 0,
        MemoryMB = exhausted.MemoryMB > 0 ? exhausted.MemoryMB + (count * (requested?.MemoryMB ?? 0)) : 0,
    };

    private static Dictionary<string, long>? Sum(IEnumerable<IReadOnlyDictionary<string, long>?> counts)
    {
        Dictionary<string, long>? sum = null;
        foreach (var one in counts.OfType<IReadOnlyDictionary<string, long>>())
        {
            foreach (var (key, count) in one)
            {
                sum ??= [];
                sum[key] = sum.GetValueOrDefault(key) + count;
            }
        }

        return sum;
    }

    // Nomad: nodes without a class are not counted by class, and empty counts are null.
    private static void Count(ref Dictionary<string, long>? counts, string key, int by)
    {
        if (key.Length == 0)
        {
            return;
        }

        counts ??= [];
        counts[key] = counts.GetValueOrDefault(key) + by;
        if (counts[key] == 0)
        {
            counts.Remove(key);
            counts = counts.Count == 0 ? null : counts;
        }
    }

    private AllocMetric Build(PlacementPool pool) => new()
    {
        NodesEvaluated = _evaluated,
        NodesFiltered = _filtered,
        NodesInPool = pool.Nodes,
        NodePool = pool.Name,
        NodesAvailable = pool.PerDatacenter,
        ClassFiltered = _classFiltered,
        ConstraintFiltered = _constraintFiltered,
        NodesExhausted = _exhausted,
        ClassExhausted = _classExhausted,
        DimensionExhausted = _dimensionExhausted,
        AllocationTime = NanosecondsPerNode * (1 + _evaluated),
    };

    /// <summary>Nomad: only the requested CPU and memory of each task are included, and only if they are exhausted.</summary>
    private Dictionary<string, Resources> RequestedBy(TaskGroup group) =>
        (group.Tasks ?? []).ToDictionary(task => task.Name, task => new Resources
        {
            CPU = _dimensionExhausted!.ContainsKey(Fit.Cpu) ? task.Resources?.CPU ?? 0 : 0,
            MemoryMB = _dimensionExhausted.ContainsKey(Fit.Memory) ? task.Resources?.MemoryMB ?? 0 : 0,
        });
}
