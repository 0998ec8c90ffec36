using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Warns of drains and removals of nodes that end running work. This type is thread-safe.</summary>
internal sealed class DrainWarnings(ClusterWarnings warnings, StateStore store, ServerSettings settings) : IWriteObserver, IStatefulService
{
    private const int MaxJobsShown = 3;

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
                    Follow(write, before, edit.After);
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

    /// <summary>No client has started the drains of a seed or an import.</summary>
    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _drains = new(replacement.Saved.Find<SavedDrains>()?.Requests ?? []);
        }
    }

    private void Follow(WriteRecord write, Node before, Node? after)
    {
        var drain = _drains.GetValueOrDefault(before.ID);
        if (after is null && write.Request is { } purge && IsOfClient(purge))
        {
            CheckPurge(before, purge);
        }
        else if (after?.Status == NodeStatus.Down && WasAliveInItsDrain(before))
        {
            warnings.Report(WarningKind.RemovedWhileRunning, "down", (before, drain), static seen => new Mistake(
                $"The node {NameOf(seen.before)} went down during its drain.",
                Describe(seen.drain),
                "Stop a machine only when the DrainStrategy of its node is null."));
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

    // The drain of a node that is disconnected already can end with the status down, without a mistake.
    private static bool WasAliveInItsDrain(Node node) =>
        node is { DrainStrategy: { } drain, Status: not NodeStatus.Down }
        && !(node.Status == NodeStatus.Disconnected && NodeStatusRules.MissedHeartbeatAt(node) < drain.StartedAt);

    private void CheckPurge(Node node, WriteCause purge)
    {
        // The allocations of a node that is down are lost, even if the scheduler has not said so yet.
        var running = node.Status == NodeStatus.Down ? [] : store.Current.AllocsOnNode(UuidKey.Of(node.ID))
            .Where(alloc => alloc is { ClientStatus: AllocClientStatus.Running, Job.Type: JobType.Service or JobType.Batch })
            .Where(alloc => !DrainPlanner.StopsLast(alloc.Job))
            .ToList();
        if (running.Count > 0)
        {
            warnings.Report(WarningKind.RemovedWhileRunning, "purge", (node, running, purge), static seen => new Mistake(
                $"The node {NameOf(seen.node)} was purged while it ran {Describe(seen.running)}.",
                Describe(seen.purge),
                "Drain the node, and purge it only when its DrainStrategy is null or its Status is down."));
        }
    }

    // Only a deadline moves allocations of services in the write that ends their drain.
    private void CheckEnd(WriteRecord write, Node node, DrainStrategy strategy, WriteCause drain)
    {
        var stopped = write.Allocs
            .Where(edit => edit is { Before: { IsTerminal: false, IsMigrating: false }, After.IsMigrating: true })
            .Select(edit => edit.After!)
            .Where(alloc => alloc.NodeID == node.ID && alloc.Job?.Type == JobType.Service && !DrainPlanner.StopsLast(alloc.Job))
            .ToList();
        if (stopped.Count > 0)
        {
            warnings.Report(WarningKind.ForcedDrain, subject: "", (node, stopped, strategy, drain), static seen => new Mistake(
                $"The drain of {NameOf(seen.node)} reached its deadline of {GoDuration.Format(seen.strategy.Deadline)}, "
                    + $"which stopped {Describe(seen.stopped)} without waiting for replacements.",
                Describe(seen.drain),
                "Make room for the allocations before the drain, or send a longer Deadline. To force a drain, send -1."));
        }
    }

    // The journal has no number for the calls of a test's fixture or of the dashboard.
    private bool IsOfClient(WriteCause request) =>
        request.Path.StartsWith("/v1/node/", StringComparison.Ordinal) && (request.Sequence is not null || settings.Journal.Capacity == 0);

    private static string NameOf(Node node) => NamedCondition.Shorten(node.Name);

    private static string? Describe(WriteCause? request) => request is null ? null : $"{request.Method} {request.Path}";

    private static string Describe(List<Allocation> allocs)
    {
        var jobs = allocs.Select(alloc => NamedCondition.Shorten(alloc.JobID)).Distinct().Order(StringComparer.Ordinal).ToList();
        return $"{allocs.Count} allocation(s) of {string.Join(", ", jobs.Take(MaxJobsShown))}{(jobs.Count > MaxJobsShown ? ", …" : "")}";
    }

    private sealed record SavedDrains(Dictionary<string, WriteCause> Requests);
}
