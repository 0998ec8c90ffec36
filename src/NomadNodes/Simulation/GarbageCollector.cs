using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Runs the garbage collection periodically. Nomad: the interval is five minutes, and only that for jobs is a setting.</summary>
internal sealed class GarbageCollector(GarbageWriteService garbage, SimulationSettings settings) : ISimulationComponent
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    private DateTimeOffset? _jobsDue;
    private DateTimeOffset? _othersDue;

    public string Name => "garbage collector";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        // This component depends only on the clock.
    }

    public void OnReplaced(Snapshot snapshot) => _jobsDue = _othersDue = null;

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        if (settings.KeepsGarbage)
        {
            return StepResult.Idle;
        }

        var now = context.Now;
        (_jobsDue, _othersDue) = (Within(_jobsDue, now, settings.JobGcInterval), Within(_othersDue, now, Interval));
        var kinds = (_jobsDue <= now ? GarbageKinds.Jobs : GarbageKinds.None)
            | (_othersDue <= now ? GarbageKinds.Others : GarbageKinds.None);
        var index = kinds == GarbageKinds.None ? 0 : await garbage.CollectAsync(GarbageThresholds.From(settings), kinds);
        _jobsDue = _jobsDue <= now ? DueTime.After(now, settings.JobGcInterval) : _jobsDue;
        _othersDue = _othersDue <= now ? now + Interval : _othersDue;
        return index == 0 ? StepResult.Until(_jobsDue < _othersDue ? _jobsDue : _othersDue) : StepResult.Acted;
    }

    // A reset can set the clock back.
    private static DateTimeOffset Within(DateTimeOffset? due, DateTimeOffset now, TimeSpan interval) =>
        due is { } known && known - now <= interval ? known : DueTime.After(now, interval);
}
