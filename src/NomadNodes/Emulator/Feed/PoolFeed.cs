using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Emulator.Feed;

/// <summary>Keeps the capacity and use of each node pool for one feed, so that a change of a node does not count all nodes again.</summary>
internal sealed class PoolFeed
{
    private readonly Dictionary<UuidKey, (string Pool, Amount Room, Amount Used)> _nodes = [];
    private readonly Dictionary<string, (Amount Room, Amount Used)> _sums = [];
    private SortedTree<TextKey, Row<NodePool>> _pools = SortedTree<TextKey, Row<NodePool>>.Empty;
    private bool _hasNewSums;

    /// <summary>Counts a new or changed node. Only a node with the status ready has capacity.</summary>
    public void Set(UuidKey key, Node node, Amount room, Amount used)
    {
        Remove(key);
        if (node.Status == NodeStatus.Ready)
        {
            _nodes[key] = (node.NodePool, room, used);
            Add(node.NodePool, room, used);
        }
    }

    public void Remove(UuidKey key)
    {
        if (_nodes.Remove(key, out var node))
        {
            Add(node.Pool, default(Amount) - node.Room, default(Amount) - node.Used);
        }
    }

    /// <summary>Returns all node pools, or null if none can have changed since the last call.</summary>
    public List<FeedPool>? Read(Snapshot state)
    {
        if (!_hasNewSums && TreeChanges.Between(_pools, state.NodePools.Rows).Count == 0)
        {
            return null;
        }

        (_pools, _hasNewSums) = (state.NodePools.Rows, false);
        return [.. _pools.Records().Select(Describe)];
    }

    private void Add(string pool, Amount room, Amount used)
    {
        foreach (var name in (ReadOnlySpan<string>)[pool, NodePool.All])
        {
            var sum = _sums.GetValueOrDefault(name);
            _sums[name] = (sum.Room + room, sum.Used + used);
        }

        _hasNewSums = true;
    }

    private FeedPool Describe(NodePool pool)
    {
        var (room, used) = _sums.GetValueOrDefault(pool.Name);
        return new FeedPool(
            pool.Name,
            pool.Description,
            pool.Meta,
            pool.SchedulerConfiguration?.SchedulerAlgorithm ?? "",
            pool.SchedulerConfiguration?.MemoryOversubscriptionEnabled,
            new FeedResources(room.Cpu, room.Memory, room.Disk),
            new FeedResources(used.Cpu, used.Memory, used.Disk));
    }
}
