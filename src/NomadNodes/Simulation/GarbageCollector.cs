using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Runs the garbage collection periodically. Nomad: the interval is five minutes.</summary>
internal sealed class GarbageCollector(GarbageWrites garbage) : ISimulationComponent
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    private DateTimeOffset? _next;

    public string Name => "garbage collector";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        // This component depends only on the clock.
    }

    public void OnReplaced(Snapshot snapshot) => _next = null;

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        // A reset can set the clock back.
        if (_next is null || _next - context.Now > Interval)
        {
            _next = context.Now + Interval;
        }

        if (context.Now < _next)
        {
            return StepResult.Until(_next);
        }

        var index = await garbage.CollectAsync(GarbageThresholds.Default);
        _next = context.Now + Interval;
        return index == 0 ? StepResult.Until(_next) : StepResult.Acted;
    }
}
