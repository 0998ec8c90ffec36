using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Simulates what agents do at a time that their state contains: they join, become ready and send metadata. A request has caused these
/// steps, so they also occur in manual mode. A silent agent takes them when its silence ends.
/// </summary>
internal sealed class AgentSteps(NodeAgents agents, NodeAgentStates states) : ISimulationComponent
{
    // The limit keeps a write short, so that other writes do not wait long.
    private const int MaxAgents = 512;

    private readonly HashSet<UuidKey> _changed = [];
    private readonly KeyedPriorityQueue<UuidKey, (DateTimeOffset At, long Order)> _due = new();

    public string Name => "agents";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        if (_due.Count > 0)
        {
            // The removal of a node discards the state of its agent.
            _changed.UnionWith(changes.IdsIn(StateTable.Nodes));
        }
    }

    public void OnReplaced(Snapshot snapshot)
    {
        _changed.ClearAndShrink();
        _due.Clear();
    }

    public void OnAgentChanged(UuidKey node) => _changed.Add(node);

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        foreach (var id in _changed)
        {
            Plan(id);
        }

        _changed.ClearAndShrink();
        List<(UuidKey, NodeAgentState)> due = [];
        while (due.Count < MaxAgents && _due.TryPeek((context.Now, long.MaxValue), out var id))
        {
            // The next step plans for the agent again, whether or not the write succeeds.
            _due.Remove(id);
            _changed.Add(id);
            if (states.Of(id) is var agent && agent.NextStep?.At <= context.Now)
            {
                due.Add((id, agent));
            }
        }

        if (_changed.Count == 0)
        {
            return StepResult.Until(_due.Next?.At);
        }

        await agents.TakeStepsAsync(due);
        return StepResult.ActedOn("node", _changed.First());
    }

    private void Plan(UuidKey id)
    {
        if (states.Of(id).NextStep is { } next)
        {
            _due.Set(id, (next.At, next.Order));
        }
        else
        {
            _due.Remove(id);
        }
    }
}
