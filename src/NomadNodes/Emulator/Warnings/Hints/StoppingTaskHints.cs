using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds machines that a service ends after a forced or expired drain, while their tasks still stop.</summary>
internal sealed class StoppingTaskHints(ClusterWarnings warnings) : IDetector, IStatefulService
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

    public void OnTurningOff(MachineEnd end)
    {
        var drain = DrainOf(end.Id);
        var isOfService = end.ByService ?? drain is not null;
        if (isOfService && end.Stopping.Count > 0)
        {
            warnings.Report(HintKind.EndedWhileStopping, subject: "", (end, drain), static seen => new Mistake(
                $"The machine of {NodeText.NameOf(seen.end.Node)} was turned off after a forced or expired drain, "
                    + $"while {NodeText.Of(seen.end.Stopping)} had not stopped yet.",
                seen.drain is null ? null : RequestText.Of(seen.drain),
                $"Such a drain is complete before its tasks have stopped. Wait until {NodeText.AllocationsHaveEnded}"));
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
