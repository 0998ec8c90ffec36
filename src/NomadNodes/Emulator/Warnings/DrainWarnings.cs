using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Warns of drains and removals of nodes that end running work. This type is thread-safe.</summary>
internal sealed class DrainWarnings(ClusterWarnings warnings, StateStore store, NodeAgentStates agents, ServerSettings settings)
    : IDetector, IStatefulService
{
    private readonly Lock _lock = new();

    // The last request of a client for each open drain, by the ID of the node.
    private Dictionary<string, WriteCause> _drains = [];

    public void OnWritten(WriteRecord write)
    {
        lock (_lock)
        {
            foreach (var edit in write.Nodes)
            {
                if (edit.Before is { } before)
                {
                    OnNodeChanged(write, before, edit.After);
                }
            }
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return new SavedDrains(new(_drains));
        }
    }

    /// <summary>Restores the saved drain requests. A seed or an import has none, because no client has started its drains.</summary>
    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _drains = new(replacement.Saved.Find<SavedDrains>()?.Requests ?? []);
        }
    }

    private void OnNodeChanged(WriteRecord write, Node before, Node? after)
    {
        var drain = _drains.GetValueOrDefault(before.ID);
        if (after is null && write.Request is { } purge && IsOfClient(purge))
        {
            CheckPurge(before, purge);
        }
        else if (after?.Status == NodeStatus.Down && WasAliveInItsDrain(before) && !IsOff(before))
        {
            warnings.Report(WarningKind.RemovedWhileRunning, "down", (before, drain), static seen => new Mistake(
                $"The node {NodeText.NameOf(seen.before)} went down during its drain.",
                seen.drain is null ? null : RequestText.Of(seen.drain),
                $"Stop a machine only when its DrainStrategy is null, and {NodeText.AllocationsHaveEnded} "
                    + "If the test arranges this failure, let it call terminate with ByService: false."));
        }
        else if (drain is not null && before.DrainStrategy is { Deadline: > 0 } strategy && after is { DrainStrategy: null })
        {
            CheckEnd(write, after, strategy, drain);
        }

        if (after?.DrainStrategy == before.DrainStrategy)
        {
            return;
        }

        if (after?.DrainStrategy is not null && write.Request is { } request && IsOfClient(request))
        {
            _drains[before.ID] = request;
        }
        else
        {
            _drains.Remove(before.ID);
        }
    }

    // The drain of a node that is silent or disconnected already can end with the status down, without a mistake.
    private bool WasAliveInItsDrain(Node node) =>
        node is { DrainStrategy: { } drain, Status: not NodeStatus.Down }
        && !agents.Of(UuidKey.Of(node.ID)).SilenceExcusesService
        && !(node.Status == NodeStatus.Disconnected && NodeStatusRules.MissedHeartbeatAt(node) < drain.StartedAt);

    // MachineEndWarnings judges a machine when it turns off.
    private bool IsOff(Node node) => agents.Of(UuidKey.Of(node.ID)).IsOff;

    private static (string Subject, string Advice) AdviceForPurge(Node node) => node switch
    {
        { Status: NodeStatus.Disconnected } => (
            "purge while disconnected",
            $"{NodeText.WaitForUnknown} If the machine is meant to be dead, let the test call terminate with ByService: false."),
        { DrainStrategy: not null } =>
            ("purge in a drain", $"Wait until its DrainStrategy is null, and {NodeText.AllocationsHaveEnded}"),
        { LastDrain.Status: DrainStatus.Complete, SchedulingEligibility: NodeEligibility.Ineligible } =>
            ("purge after a drain", $"A forced or expired drain ends while tasks still stop. Wait until {NodeText.AllocationsHaveEnded}"),
        _ => ("purge", $"Drain the node, and purge it only when {NodeText.AllocationsHaveEnded}"),
    };

    private void CheckPurge(Node node, WriteCause purge)
    {
        var running = IsOff(node) ? [] : MachineEnd.WorkOn(node, store.Current);
        if (running.Count > 0)
        {
            var (subject, advice) = AdviceForPurge(node);
            warnings.Report(WarningKind.RemovedWhileRunning, subject, (node, running, purge, advice), static seen => new Mistake(
                $"The node {NodeText.NameOf(seen.node)} was purged while it ran {NodeText.Of(seen.running)}.",
                RequestText.Of(seen.purge),
                seen.advice));
        }
    }

    // Only a deadline moves allocations of services in the write that ends their drain.
    private void CheckEnd(WriteRecord write, Node node, DrainStrategy strategy, WriteCause drain)
    {
        var stopped = write.Allocs
            .Where(edit => edit is { Before: { IsTerminal: false, IsMigrating: false }, After.IsMigrating: true })
            .Select(edit => edit.After!)
            .Where(alloc => alloc.NodeID == node.ID && alloc.Job?.Type == JobType.Service && !DrainPlanner.StopsLast(alloc.Job))
            .Where(alloc => ClutterMarks.KindOf(alloc.Job) is null)
            .ToList();
        if (stopped.Count > 0)
        {
            warnings.Report(WarningKind.ForcedDrain, subject: "", (node, stopped, strategy, drain), static seen => new Mistake(
                $"The drain of {NodeText.NameOf(seen.node)} reached its deadline of {GoDuration.Format(seen.strategy.Deadline)}, "
                    + $"which stopped {NodeText.Of(seen.stopped)} without waiting for replacements.",
                RequestText.Of(seen.drain),
                "Make room for the allocations before the drain, or send a longer Deadline. To force a drain, send -1."));
        }
    }

    // Calls of a test's fixture or of the dashboard are not in the journal, so they have no Sequence.
    private bool IsOfClient(WriteCause request) =>
        request.Path.StartsWith("/v1/node/", StringComparison.Ordinal) && (request.Sequence is not null || settings.Journal.Capacity == 0);

    private sealed record SavedDrains(Dictionary<string, WriteCause> Requests);
}
