using NomadNodes.Emulator.History;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.Feed;

/// <summary>Finds the nodes that have changed since the last call of one feed, also by their allocations or their heartbeats.</summary>
internal sealed class NodeFeed(NodeAgentStates agents, RunHistory history)
{
    private const int MaxMachines = 20;

    private readonly SortedSet<UuidKey> _draining = [];
    private readonly PoolFeed _pools = new();

    // The silent agents, and whether the machine of each is off.
    private Dictionary<UuidKey, bool> _silent = [];
    private SortedTree<UuidKey, Row<Node>> _nodes = SortedTree<UuidKey, Row<Node>>.Empty;
    private SortedTree<UuidKey, Row<Allocation>> _allocs = SortedTree<UuidKey, Row<Allocation>>.Empty;

    /// <summary>Gets the nodes that were draining at the last <see cref="Read"/>.</summary>
    public IEnumerable<UuidKey> Draining => _draining;

    /// <summary>Returns the pools with the sums of the last <see cref="Read"/>, or null if none can have changed.</summary>
    public List<FeedPool>? ReadPools(Snapshot state) => _pools.Read(state);

    public FeedBooting ReadBooting()
    {
        var all = agents.ToDictionary().Values;
        var machines = all
            .Select(agent => (agent.Silent, Boot: agent.Phase as AgentPhase.Booting))
            .Where(machine => machine.Boot is not null)
            .ToList();
        var next = machines.OrderBy(machine => (machine.Boot!.JoinsAt, machine.Boot.Order)).Take(MaxMachines);
        return new FeedBooting(
            machines.Count,
            [.. next.Select(machine => Describe(machine.Boot!, machine.Silent))],
            [.. all.Select(agent => agent.AbsentNode?.Name).OfType<string>()]);
    }

    public (List<FeedNode> Changed, List<string> Removed) Read(Snapshot state)
    {
        var keys = new HashSet<UuidKey>();
        var removed = new List<string>();
        foreach (var change in TreeChanges.Between(_nodes, state.Nodes.Rows))
        {
            if (change.After is null)
            {
                removed.Add(change.Before!.Record.ID);
                _pools.Remove(change.Key);
            }
            else
            {
                keys.Add(change.Key);
            }

            _ = change.After?.Record.DrainStrategy is null ? _draining.Remove(change.Key) : _draining.Add(change.Key);
        }

        foreach (var change in TreeChanges.Between(_allocs, state.Allocs.Rows))
        {
            if (UuidKey.OfOrNull((change.After ?? change.Before!).Record.NodeID) is { } node)
            {
                keys.Add(node);
            }
        }

        var silent = agents.ToDictionary()
            .Where(agent => agent.Value.Silent)
            .ToDictionary(agent => agent.Key, agent => agent.Value.IsOff);
        keys.UnionWith(_silent.Except(silent).Concat(silent.Except(_silent)).Select(agent => agent.Key));
        (_nodes, _allocs, _silent) = (state.Nodes.Rows, state.Allocs.Rows, silent);
        return (
            [
                .. keys
                    .Select(key => (Key: key, Row: state.Nodes.Find(key)))
                    .Where(node => node.Row is not null)
                    .Select(node => Describe(state, node.Key, node.Row!.Record)),
            ],
            removed);
    }

    private FeedNode Describe(Snapshot state, UuidKey key, Node node)
    {
        var (count, used) = (0, default(Amount));
        foreach (var alloc in state.AllocsOnNode(key))
        {
            if (!alloc.IsClientTerminal)
            {
                count++;
                used += Amount.Of(alloc);
            }
        }

        var room = NodeCapacity.RoomOf(node);
        _pools.Set(key, node, room, used);
        var load = Math.Max(Share(used.Cpu, room.Cpu), Share(used.Memory, room.Memory));
        var isSilent = _silent.TryGetValue(key, out var isOff);
        var failed = FailedDriversOf(node);
        return new FeedNode(
            node.ID, node.Name, node.NodePool, node.Datacenter, node.NodeClass, StateOf(node), isSilent, isOff, count, load, failed);
    }

    // Nomad: an agent also lists the drivers that its machine has never had. Only the history tells them from one that has gone.
    private List<string>? FailedDriversOf(Node node)
    {
        List<string>? failed = null;
        foreach (var (name, driver) in node.Drivers ?? CompactMap<DriverInfo>.Empty)
        {
            if (driver is { Healthy: false } && (driver.Detected || history.IsBroken(node.ID, name)))
            {
                (failed ??= []).Add(name);
            }
        }

        return failed;
    }

    private static FeedMachine Describe(AgentPhase.Booting boot, bool silent) =>
        new(boot.Node.ID, boot.Node.Name, boot.Node.NodePool.Length > 0 ? boot.Node.NodePool : NodePool.Default, boot.JoinsAt, silent);

    private static double Share(long used, long room) => room <= 0 ? 0 : Math.Round(Math.Clamp((double)used / room, 0, 1), 2);

    private static string StateOf(Node node)
    {
        if (node.Status != NodeStatus.Ready)
        {
            return node.Status;
        }

        return node.DrainStrategy is not null ? "draining"
            : node.SchedulingEligibility == NodeEligibility.Eligible ? "ready" : "ineligible";
    }
}
