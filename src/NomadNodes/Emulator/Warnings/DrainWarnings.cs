using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Warns of drains and removals of nodes that end running work. This type is thread-safe.</summary>
internal sealed class DrainWarnings(ClusterWarnings warnings, StateStore store, NodeAgentStates agents, CurrentMode mode)
    : IDetector, IStatefulService
{
    private readonly Lock _lock = new();

    // The open drains of clients, by the ID of the node.
    private Dictionary<string, ClientDrain> _drains = [];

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

            // A request can move allocations without waiting for any health, so only the drainer's own writes count.
            if (_drains.Count > 0 && write.Request is null && !mode.UseJobTimes && mode.Value.Simulation is SimulationMode.Auto)
            {
                NoteMoves(write);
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
            _drains = new(replacement.Saved.Find<SavedDrains>()?.Drains ?? []);
        }
    }

    private void NoteMoves(WriteRecord write)
    {
        foreach (var alloc in DrainMoves.In(write))
        {
            if (_drains.TryGetValue(alloc.NodeID, out var drain))
            {
                _drains[alloc.NodeID] = drain with { Moves = drain.Moves.With(alloc, write) };
            }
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
                seen.drain is null ? null : RequestText.Of(seen.drain.Request),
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
            _drains[before.ID] = new ClientDrain(request, drain?.Moves ?? DrainMoves.None);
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
    private void CheckEnd(WriteRecord write, Node node, DrainStrategy strategy, ClientDrain drain)
    {
        var stopped = DrainMoves.In(write).Where(alloc => alloc.NodeID == node.ID).ToList();
        if (stopped.Count > 0)
        {
            warnings.Report(WarningKind.ForcedDrain, subject: "", (node, stopped, strategy, drain), static seen => new Mistake(
                $"The drain of {NodeText.NameOf(seen.node)} reached its deadline of {GoDuration.Format(seen.strategy.Deadline)}, "
                    + $"which stopped {NodeText.Of(seen.stopped)} without waiting for replacements.",
                RequestText.Of(seen.drain.Request),
                "Make room for the allocations before the drain, or send a longer Deadline. To force a drain, send -1."));
        }
        else if (node.LastDrain?.Status == DrainStatus.Complete)
        {
            CheckRealTime(node, strategy, drain);
        }
    }

    private void CheckRealTime(Node node, DrainStrategy strategy, ClientDrain drain)
    {
        // An update of the drain moves its deadline, and keeps its start.
        var allowed = strategy.ForceDeadline.ToDateTimeOffset() - strategy.StartedAt.ToDateTimeOffset();
        var (moved, needed) = drain.Moves.Slowest(store.Current, strategy.StartedAt, allowed);
        if (needed / TimeSpan.NanosecondsPerTick > allowed.Ticks)
        {
            warnings.Report(WarningKind.ForcedDrain, subject: "quick", (node, moved, needed, allowed, drain), static seen => new Mistake(
                $"The drain of {NodeText.NameOf(seen.node)} moved {NodeText.Of(seen.moved)} within its deadline of "
                    + $"{DurationText.Of(seen.allowed)} only because the clients are quick. With the max_parallel and min_healthy_time "
                    + $"of that job, real clients need more than {GoDuration.Format(seen.needed)}, so the deadline stops allocations.",
                RequestText.Of(seen.drain.Request),
                "Send a longer Deadline. To force a drain, send -1."));
        }
    }

    private static bool IsOfClient(WriteCause request) =>
        request.IsOfClient && request.Path.StartsWith("/v1/node/", StringComparison.Ordinal);

    /// <param name="Request">The last request for the drain.</param>
    private sealed record ClientDrain(WriteCause Request, DrainMoves Moves);

    private sealed record SavedDrains(Dictionary<string, ClientDrain> Drains);
}
