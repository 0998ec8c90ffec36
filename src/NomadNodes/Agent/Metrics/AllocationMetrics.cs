using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The metrics of running tasks, which clients report. Nomad: the setting is publish_allocation_metrics.</summary>
internal static class AllocationMetrics
{
    private const long MiB = 1L << 20;

    public static IEnumerable<Metric> Of(IEnumerable<Allocation> allocs, NodeLoad load)
    {
        var metrics = new List<Metric>();
        foreach (var alloc in allocs)
        {
            foreach (var (name, requested) in RunningTasks.Of(alloc))
            {
                Add(metrics, LabelsOf(alloc, name), requested, load.Of(alloc, requested));
            }
        }

        return metrics;
    }

    private static MetricLabel[] LabelsOf(Allocation alloc, string task) =>
    [
        new(Metric.Host, alloc.NodeName), new("alloc_id", alloc.ID), new("job", alloc.JobID), new("namespace", alloc.Namespace),
        new("task", task), new("task_group", alloc.TaskGroup),
    ];

    private static void Add(List<Metric> metrics, MetricLabel[] labels, AllocatedTaskResources requested, TaskUsage usage)
    {
        metrics.Add(new("nomad.client.allocs.cpu.allocated", requested.Cpu.CpuShares, labels));
        metrics.Add(new("nomad.client.allocs.cpu.total_percent", usage.Percent, labels));
        metrics.Add(new("nomad.client.allocs.cpu.total_ticks", usage.Ticks, labels));
        metrics.Add(new("nomad.client.allocs.cpu.user", usage.UserPercent, labels));
        metrics.Add(new("nomad.client.allocs.cpu.system", usage.SystemPercent, labels));
        metrics.Add(new("nomad.client.allocs.memory.allocated", requested.Memory.MemoryMB * MiB, labels));
        metrics.Add(new("nomad.client.allocs.memory.usage", usage.Memory, labels));
        metrics.Add(new("nomad.client.allocs.memory.rss", usage.Memory, labels));
    }
}
