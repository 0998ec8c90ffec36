using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>
/// The metrics of all nodes that are not down, which a real client reports for its own machine. Nomad: the setting is publish_node_metrics.
/// </summary>
internal static class NodeMetrics
{
    public static IEnumerable<Metric> Of(Snapshot state, NodeLoad load) => state.Nodes.Rows.Records()
        .Where(node => node.Status != NodeStatus.Down)
        .SelectMany(node => OfClient(node, state.AllocsOnNode(UuidKey.Of(node.ID)), HostFigures.Of(node, load)));

    /// <param name="host">Null without the setting. Nomad: a client then still reports its allocations and their resources.</param>
    public static IEnumerable<Metric> OfClient(Node node, IEnumerable<Allocation> allocs, HostFigures? host)
    {
        var metrics = new List<Metric>();
        var labels = LabelsOf(node);
        AddRoom(metrics, labels, node, allocs);
        if (host is { } figures)
        {
            AddHost(metrics, labels, figures);
        }

        return metrics;
    }

    private static MetricLabel[] LabelsOf(Node node) =>
    [
        new(Metric.Host, node.Name),
        new("datacenter", node.Datacenter),
        new("node_class", node.NodeClass.Length > 0 ? node.NodeClass : "none"),
        new("node_id", node.ID),
        new("node_pool", node.NodePool),
        new("node_scheduling_eligibility", node.SchedulingEligibility),
        new("node_status", node.Status),
    ];

    private static void AddRoom(List<Metric> metrics, MetricLabel[] labels, Node node, IEnumerable<Allocation> allocs)
    {
        var (allocated, pending, running, terminal) = (default(Amount), 0, 0, 0);
        foreach (var alloc in allocs)
        {
            if (alloc.ClientStatus == AllocClientStatus.Pending)
            {
                pending++;
            }

            if (alloc.ClientStatus == AllocClientStatus.Running)
            {
                running++;
            }

            if (alloc.IsClientTerminal)
            {
                terminal++;
            }

            // Nomad: an allocation that should stop counts as running, but its resources are free.
            if (!alloc.IsTerminal)
            {
                allocated += Amount.Of(alloc);
            }
        }

        // Nomad: these values can be negative.
        var unallocated = NodeCapacity.RoomOf(node) - allocated;
        metrics.Add(new("nomad.client.allocated.cpu", allocated.Cpu, labels));
        metrics.Add(new("nomad.client.allocated.memory", allocated.Memory, labels));
        metrics.Add(new("nomad.client.allocated.disk", allocated.Disk, labels));
        metrics.Add(new("nomad.client.unallocated.cpu", unallocated.Cpu, labels));
        metrics.Add(new("nomad.client.unallocated.memory", unallocated.Memory, labels));
        metrics.Add(new("nomad.client.unallocated.disk", unallocated.Disk, labels));
        metrics.Add(new("nomad.client.allocations.pending", pending, labels));
        metrics.Add(new("nomad.client.allocations.running", running, labels));
        metrics.Add(new("nomad.client.allocations.terminal", terminal, labels));
        metrics.Add(new("nomad.client.allocations.blocked", 0, labels));
        metrics.Add(new("nomad.client.allocations.migrating", 0, labels));
    }

    private static void AddHost(List<Metric> metrics, MetricLabel[] labels, in HostFigures host)
    {
        MetricLabel[] cpu = [.. labels, new("cpu", "cpu-total")];
        MetricLabel[] disk = [.. labels, new("disk", host.Device)];
        metrics.Add(new("nomad.client.host.cpu.idle", 100 - (100 * host.Cpu), cpu));
        metrics.Add(new("nomad.client.host.cpu.system", 25 * host.Cpu, cpu));
        metrics.Add(new("nomad.client.host.cpu.user", 75 * host.Cpu, cpu));
        metrics.Add(new("nomad.client.host.cpu.total", 100 * host.Cpu, cpu));
        metrics.Add(new("nomad.client.host.cpu.total_percent", 100 * host.Cpu, cpu));
        metrics.Add(new("nomad.client.host.memory.total", host.MemoryTotal, labels));
        metrics.Add(new("nomad.client.host.memory.available", host.MemoryAvailable, labels));
        metrics.Add(new("nomad.client.host.memory.used", host.MemoryUsed, labels));
        metrics.Add(new("nomad.client.host.memory.free", host.MemoryFree, labels));
        metrics.Add(new("nomad.client.host.disk.size", host.DiskSize, disk));
        metrics.Add(new("nomad.client.host.disk.used", host.DiskUsed, disk));
        metrics.Add(new("nomad.client.host.disk.available", host.DiskAvailable, disk));
        metrics.Add(new("nomad.client.host.disk.used_percent", host.DiskPercent, disk));
        metrics.Add(new("nomad.client.host.disk.inodes_percent", host.InodesPercent, disk));
        metrics.Add(new("nomad.client.uptime", host.Uptime, labels));
    }
}
