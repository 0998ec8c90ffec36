using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Journal;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Warnings;

/// <summary>Finds clients that repeat the request of an open drain. Nomad: its Deadline then counts from the last request.</summary>
internal sealed class MovedDeadlineHints(ClusterWarnings warnings) : IDetector, IStatefulService
{
    private const int Limit = 3;

    private static readonly TimeSpan LeastDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Dictionary<UuidKey, Repeats> _drains = [];

    // Only a request that the client has seen succeed counts, because it has to retry the others.
    public void OnEnded(ClientExchange exchange)
    {
        var target = exchange.Request.Target;
        if (exchange is not { Request.IsWrite: true, HasSucceeded: true }
            || NodePaths.Of(target) is not NodePath.Drain
            || NodePaths.NodeOf(target) is not { } id)
        {
            return;
        }

        lock (_lock)
        {
            if (_drains.TryGetValue(id, out var repeats))
            {
                _drains[id] = repeats with { Succeeded = repeats.Succeeded + 1 };
            }
        }
    }

    public void OnWritten(WriteRecord write)
    {
        lock (_lock)
        {
            foreach (var edit in write.Nodes)
            {
                if (edit.Before is { } before && before.DrainStrategy != edit.After?.DrainStrategy)
                {
                    TrackDrain(write.Request, before, edit.After?.DrainStrategy);
                }
            }
        }
    }

    public object? SaveFor(ReplacementKind kind)
    {
        lock (_lock)
        {
            return new SavedRepeats(new(_drains));
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _drains = new(replacement.Saved.Find<SavedRepeats>()?.Drains ?? []);
        }
    }

    public void OnCleared()
    {
        lock (_lock)
        {
            _drains.Clear();
        }
    }

    private void TrackDrain(WriteCause? request, Node before, DrainStrategy? drain)
    {
        var id = UuidKey.Of(before.ID);
        if (drain is not { Deadline: > 0 } || request is not { IsOfClient: true })
        {
            _drains.Remove(id);
            return;
        }

        // A client that sends other values means to change the drain.
        var isSame = before.DrainStrategy?.Deadline == drain.Deadline && before.DrainStrategy.IgnoreSystemJobs == drain.IgnoreSystemJobs;
        if (!isSame || !_drains.TryGetValue(id, out var repeats))
        {
            _drains[id] = new Repeats(request, drain.ForceDeadline, Succeeded: 0, Reported: 0);
            return;
        }

        var count = repeats.Succeeded + 1;
        var delay = drain.ForceDeadline.ToDateTimeOffset() - repeats.FirstDeadline.ToDateTimeOffset();
        if (count >= Limit && count > repeats.Reported && delay >= LeastDelay)
        {
            _drains[id] = repeats with { Reported = count };
            warnings.Report(
                HintKind.DeadlineMoved,
                subject: "",
                (before, repeats.First, count, delay),
                static seen => new Mistake(
                    $"The drain of {NodeText.NameOf(seen.before)} was sent {seen.count} times, "
                        + $"which has postponed its deadline by {DurationText.Of(seen.delay)}.",
                    RequestText.Of(seen.First),
                    "The Deadline counts from the last request. Send a drain only if the node's DrainStrategy is null."),
                count - repeats.Reported);
        }
    }

    /// <summary>The equal requests for one open drain.</summary>
    /// <param name="Succeeded">The number of those whose response the client has received.</param>
    /// <param name="Reported">The number of those that the hint has counted.</param>
    private sealed record Repeats(WriteCause First, Timestamp FirstDeadline, int Succeeded, int Reported);

    private sealed record SavedRepeats(Dictionary<UuidKey, Repeats> Drains);
}
