using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Finds machines that end after the forced or expired drain of a client, while their tasks still stop.</summary>
internal sealed class StoppingTaskHints(ClusterWarnings warnings, StateStore store, NodeAgentStates agents) : IDetector, IStatefulService
{
    private readonly Lock _lock = new();

    // The request of each client's drain that is open, or that force or its deadline has ended.
    private Dictionary<UuidKey, WriteCause> _drains = [];

    public void OnWritten(WriteRecord write)
    {
        lock (_lock)
        {
            foreach (var edit in write.Nodes)
            {
                if (edit.Before is { } before)
                {
                    OnNodeChanged(write.Request, before, edit.After);
                }
            }
        }
    }

    public void OnTurningOff(Node node)
    {
        var id = UuidKey.Of(node.ID);
        // A client cannot wait for the tasks of a node that no longer reports on them.
        if (node is not { DrainStrategy: null, Status: NodeStatus.Ready } || agents.Of(id).Silent || DrainOf(id) is not { } drain)
        {
            return;
        }

        var stopping = store.Current.AllocsOnNode(id).Where(IsStopping).ToList();
        if (stopping.Count > 0)
        {
            warnings.Report(HintKind.EndedWhileStopping, subject: "", (node, stopping, drain), static seen => new Mistake(
                $"The machine of {NodeText.NameOf(seen.node)} was ended after a forced or expired drain, "
                    + $"while {NodeText.Of(seen.stopping)} still stopped.",
                RequestText.Of(seen.drain),
                $"Such a drain ends before its tasks. Wait until {NodeText.AllocationsHaveEnded}"));
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return new SavedDrains(new(_drains));
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _drains = new(replacement.Saved.Find<SavedDrains>()?.Requests ?? []);
        }
    }

    private static bool IsStopping(Allocation alloc) =>
        alloc is { ClientStatus: AllocClientStatus.Running, IsMigrating: true, Job.Type: JobType.Service or JobType.Batch }
        && !DrainPlanner.StopsLast(alloc.Job);

    private static bool IsForced(Node node) => node.Events is [.., var last] && NodeEvents.IsDeadlineReached(last);

    private WriteCause? DrainOf(UuidKey id)
    {
        lock (_lock)
        {
            return _drains.GetValueOrDefault(id);
        }
    }

    private void OnNodeChanged(WriteCause? request, Node before, Node? after)
    {
        var id = UuidKey.Of(before.ID);
        if (after is null or { SchedulingEligibility: NodeEligibility.Eligible })
        {
            _drains.Remove(id);
        }
        else if (after.DrainStrategy != before.DrainStrategy)
        {
            if (after.DrainStrategy is not null && request is { IsOfClient: true })
            {
                _drains[id] = request;
            }
            else if (after.DrainStrategy is not null || !IsForced(after))
            {
                _drains.Remove(id);
            }
        }
    }

    private sealed record SavedDrains(Dictionary<UuidKey, WriteCause> Requests);
}
