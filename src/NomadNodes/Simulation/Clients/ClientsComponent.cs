using System.Runtime.InteropServices;
using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Simulates the clients of all nodes. They start and stop allocations, report their health, and end those whose tasks exit. A silent
/// client does nothing.
/// </summary>
internal sealed class ClientsComponent(ClientWriteService writes, NodeAgentStates agents, SimulationSettings settings)
    : ISimulationComponent
{
    // The limit keeps a write short, so that other writes do not wait long.
    private const int MaxReports = 512;

    private readonly HashSet<UuidKey> _changedAllocs = [];
    private readonly HashSet<UuidKey> _changedNodes = [];
    private readonly Dictionary<UuidKey, string> _nodeStatuses = [];
    private readonly KeyedPriorityQueue<UuidKey, DateTimeOffset> _reports = new();
    private readonly HashSet<UuidKey> _silentReports = [];

    // The allocations that cannot start yet, by the one whose end they wait for.
    private readonly Dictionary<UuidKey, HashSet<UuidKey>> _waiting = [];

    // When the clients have learned of stops. The shutdown_delay of a group begins then, and no later report or wait extends it.
    private readonly Dictionary<UuidKey, Timestamp> _stopsSeen = [];

    public string Name => "clients";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        _changedAllocs.UnionWith(changes.IdsIn(StateTable.Allocs));
        _changedNodes.UnionWith(changes.IdsIn(StateTable.Nodes));
    }

    public void OnReplaced(Snapshot snapshot)
    {
        _changedAllocs.ClearAndShrink();
        _changedNodes.ClearAndShrink();
        _nodeStatuses.Clear();
        _reports.Clear();
        _silentReports.Clear();
        _waiting.Clear();
        _stopsSeen.Clear();
        foreach (var (key, _) in snapshot.Allocs.Rows)
        {
            _changedAllocs.Add(key);
        }

        foreach (var (key, row) in snapshot.Nodes.Rows)
        {
            _nodeStatuses[key] = row.Record.Status;
        }
    }

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        CheckNodes(context);
        CheckWaiting();
        foreach (var id in _changedAllocs)
        {
            Plan(context, id);
        }

        _changedAllocs.ClearAndShrink();
        if (context.Mode != SimulationMode.Auto)
        {
            return StepResult.Idle;
        }

        var due = TakeDue(context);
        if (due.Count == 0)
        {
            return StepResult.Until(_reports.Next);
        }

        try
        {
            await writes.ReportAsync(due);
            return StepResult.ActedOn("node", due[0].Node);
        }
        catch
        {
            // Nothing was saved, so the reports are planned again.
            _changedAllocs.UnionWith(due.SelectMany(report => report.Updates).Select(update => UuidKey.Of(update.AllocId)));
            throw;
        }
    }

    /// <summary>Checks the reports of a node again, because its agent has become silent or has resumed its heartbeats.</summary>
    public void OnAgentChanged(UuidKey node)
    {
        _changedNodes.Add(node);
        _changedAllocs.UnionWith(_silentReports);
        _silentReports.Clear();
    }

    // If a node comes back, reboots or becomes unavailable, the possible reports about all its allocations change.
    private void CheckNodes(SimulationContext context)
    {
        foreach (var id in _changedNodes)
        {
            var node = context.Snapshot.Nodes.Find(id)?.Record;
            var status = node?.Status ?? "";
            if (_nodeStatuses.GetValueOrDefault(id, "") == status && (node is null || !agents.Of(id).HasLostTasks(node)))
            {
                continue;
            }

            _nodeStatuses[id] = status;
            foreach (var alloc in context.Snapshot.AllocsOnNode(id))
            {
                _changedAllocs.Add(UuidKey.Of(alloc.ID));
            }
        }

        _changedNodes.ClearAndShrink();
    }

    private void CheckWaiting()
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        foreach (var id in _changedAllocs.ToList())
        {
            if (_waiting.Remove(id, out var waiting))
            {
                _changedAllocs.UnionWith(waiting);
            }
        }
    }

    private void Plan(SimulationContext context, UuidKey id)
    {
        var alloc = context.Snapshot.Allocs.Find(id)?.Record;
        if (alloc is { IsServerTerminal: true } && IsSeenByClient(context, alloc))
        {
            _stopsSeen.TryAdd(id, Timestamp.FromDateTimeOffset(context.Now));
        }
        else
        {
            _stopsSeen.Remove(id);
        }

        if (alloc is not null && ClientRules.Awaited(alloc, context) is { } awaited)
        {
            _reports.Remove(id);
            (CollectionsMarshal.GetValueRefOrAddDefault(_waiting, awaited, out _) ??= []).Add(id);
        }
        else if (ReportOf(context, id) is { } report)
        {
            _reports.Set(id, DueTime.After(context.Now, Jittered(context, id, report)));
        }
        else
        {
            _reports.Remove(id);
        }
    }

    private bool IsSeenByClient(SimulationContext context, Allocation alloc)
    {
        var id = UuidKey.Of(alloc.NodeID);
        return context.Snapshot.Nodes.Find(id)?.Record is { } node && ClientRules.CanReport(alloc, node) && !agents.Of(id).Silent;
    }

    // Extends the delay by a random time, up to the limit in the settings.
    private TimeSpan Jittered(SimulationContext context, UuidKey id, PlannedReport report) =>
        TimeSpan.FromTicks(
            (long)Math.Round(
                report.After.Ticks * (1 + settings.Jitter * context.SeededRandom.Fraction(id, report.Update.ClientStatus.Length))));

    private PlannedReport? ReportOf(SimulationContext context, UuidKey id)
    {
        if (context.Snapshot.Allocs.Find(id)?.Record is not { } alloc
            || context.Snapshot.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record is not { } node)
        {
            return null;
        }

        return agents.Of(UuidKey.Of(node.ID)).HasLostTasks(node) && ClientRules.AfterReboot(alloc, node, context, settings) is { } update
            ? new PlannedReport(TimeSpan.Zero, update, IsAfterReboot: true)
            : ClientRules.Next(alloc, node, context, settings, _stopsSeen.TryGetValue(id, out var seen) ? seen : null);
    }

    private List<ClientUpdate> ReportsAfterReboot(SimulationContext context, UuidKey id)
    {
        var node = context.Snapshot.Nodes.Find(id)!.Record;
        if (!agents.Of(id).HasLostTasks(node))
        {
            return [];
        }

        var allocs = context.Snapshot.AllocsOnNode(id);
        return [.. allocs.Select(alloc => ClientRules.AfterReboot(alloc, node, context, settings)).OfType<ClientUpdate>()];
    }

    // Creates one report for each node, like a real client. The reports of silent clients stay due until their heartbeats resume.
    private List<NodeReport> TakeDue(SimulationContext context)
    {
        Dictionary<UuidKey, List<ClientUpdate>> reports = [];
        while (reports.Count < MaxReports && _reports.TryPeek(context.Now, out var id))
        {
            _reports.Remove(id);
            if (ReportOf(context, id) is not { } report)
            {
                continue;
            }

            var node = UuidKey.Of(context.Snapshot.Allocs.Find(id)!.Record.NodeID);
            if (agents.Of(node).Silent)
            {
                _silentReports.Add(id);
                continue;
            }

            if (!reports.TryGetValue(node, out var updates))
            {
                // Only the first report after a reboot mentions the reboot, so it must contain all allocations that have lost tasks.
                reports.Add(node, updates = ReportsAfterReboot(context, node));
            }

            if (!report.IsAfterReboot)
            {
                updates.Add(report.Update);
            }
        }

        return [.. reports.Select(report => new NodeReport(report.Key, report.Value))];
    }
}
