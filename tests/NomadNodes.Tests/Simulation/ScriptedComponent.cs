using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>A component whose steps the test provides.</summary>
internal sealed class ScriptedComponent(Func<SimulationContext, ValueTask<StepResult>> step, string name = "scripted")
    : ISimulationComponent
{
    public string Name => name;

    public int Steps { get; private set; }

    public List<string> Notes { get; } = [];

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes) => Notes.Add($"committed {snapshot.Index}");

    public void OnReplaced(Snapshot snapshot) => Notes.Add($"replaced {snapshot.Index}");

    public ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        Steps++;
        return step(context);
    }
}
