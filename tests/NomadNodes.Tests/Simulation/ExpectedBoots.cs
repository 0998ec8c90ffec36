using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>The machines of a history that boot, with the times at which their nodes must join and be ready.</summary>
internal sealed class ExpectedBoots
{
    private readonly SortedDictionary<string, (DateTimeOffset JoinsAt, DateTimeOffset ReadyAt)> _machines = new(StringComparer.Ordinal);

    /// <summary>Gets the number of machines that were seen before they were ready, and again afterwards.</summary>
    public int Completed { get; private set; }

    public IEnumerable<string> Ids => _machines.Keys;

    public void Begin(string id, BootTimes times, DateTimeOffset now) =>
        _machines[id] = (now + times.JoinAfter, now + times.JoinAfter + times.ReadyAfter);

    /// <summary>Expects that the node never joins.</summary>
    public void Cancel(string id) => _machines[id] = (DateTimeOffset.MaxValue, DateTimeOffset.MaxValue);

    /// <summary>Expects nothing more of a machine whose times an action has changed.</summary>
    public void Forget(string id) => _machines.Remove(id);

    public void Check(Snapshot state, DateTimeOffset now)
    {
        foreach (var (id, (joinsAt, readyAt)) in _machines.ToList())
        {
            var expected = now < joinsAt ? null : now < readyAt ? NodeStatus.Initializing : NodeStatus.Ready;
            Assert.Equal((id, expected), (id, state.Nodes.Find(UuidKey.Of(id))?.Record.Status));
            if (expected == NodeStatus.Ready)
            {
                _machines.Remove(id);
                Completed++;
            }
        }
    }
}
