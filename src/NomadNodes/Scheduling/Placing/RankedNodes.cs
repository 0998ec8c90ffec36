using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// The feasible nodes of a group, sorted by score. A placement or a stop changes the usage of only one node, and its effect on other nodes
/// is the same for all nodes of a <see cref="NodeOrder"/>. So the best node for the next allocation is found without checking every node.
/// </summary>
internal sealed class RankedNodes
{
    /// <summary>Moving at most so many nodes to another order is faster than an order for each combination of values.</summary>
    private const int FewPeers = 32;

    private readonly RankedNode?[] _byPosition;
    private readonly PeersByValue[] _properties;
    private readonly List<NodeOrder> _orders = [];
    private readonly Dictionary<string, NodeOrder> _byStanding = [];
    private readonly Dictionary<string, NodePeers> _peers = [];
    private readonly HashSet<NodePeers> _affected = [];
    private readonly IReadOnlyList<PlacementNode> _changes;
    private readonly Action<RankedNode> _score;
    private readonly MetricsBuilder _counts = new();
    private int _seen;

    /// <param name="positions">The number of positions. If scores are equal, the node at the lower position has precedence.</param>
    /// <param name="properties">The properties whose values are counted on all nodes of the job, such as <c>${meta.rack}</c>.</param>
    /// <param name="changes">A list that receives a node after each change of its usage.</param>
    /// <param name="score">Calculates the values of a node that depend on its usage.</param>
    internal RankedNodes(
        int positions,
        IEnumerable<PropertyCounts> properties,
        IReadOnlyList<PlacementNode> changes,
        Action<RankedNode> score)
    {
        (_changes, _score, _seen) = (changes, score, changes.Count);
        _properties = [.. properties.Select(property => new PeersByValue(property))];
        _byPosition = new RankedNode?[positions];
    }

    /// <summary>Gets whether allocations on one node can change the rank of others.</summary>
    internal bool HasProperties => _properties.Length > 0;

    /// <summary>Gets the counts of all nodes for the metrics.</summary>
    internal MetricsBuilder Counts => _counts;

    /// <summary>Gets the nodes that lack nothing but free resources.</summary>
    internal IEnumerable<RankedNode> Full =>
        _byPosition.OfType<RankedNode>().Where(node => node.Exhausted is not null && node.Peers.Broken is null);

    internal void Add(PlacementNode node)
    {
        var peers = PeersOf(node.Node);
        var ranked = _byPosition[node.Position] = new RankedNode(node, peers);
        peers.All.Add(ranked);
        _score(ranked);
        ranked.Count(_counts);
        peers.Order?.Add(ranked);
    }

    /// <summary>Applies the changes since the last call.</summary>
    /// <param name="broken">Gets the rule that the peers of a node break, or null.</param>
    /// <param name="standing">Gets a text that is the same for nodes whose spread scores are always equal until a count changes.</param>
    /// <param name="spread">Gets the spread score of a node.</param>
    internal void Update(Func<Node, string?> broken, Func<Node, string> standing, Func<Node, double> spread)
    {
        for (; _seen < _changes.Count; _seen++)
        {
            if (Find(_changes[_seen]) is { } node)
            {
                node.LeaveOrder();
                node.Count(_counts, -1);
                _score(node);
                node.Count(_counts);
                node.Peers.Order?.Add(node);
            }
        }

        foreach (var property in _properties)
        {
            _affected.UnionWith(property.Changed());
        }

        foreach (var peers in _affected)
        {
            SetBroken(peers, broken(peers.Example));
            peers.MoveTo(peers.Broken is null ? OrderOf(peers, standing) : null);
        }

        _affected.Clear();
        foreach (var order in _orders)
        {
            order.Spread = order.Example is { } example ? spread(example) : 0;
        }
    }

    /// <summary>
    /// Gets the nodes that can have the highest score, in no particular order. Avoided nodes have a lower score than their rank.
    /// </summary>
    internal IEnumerable<RankedNode> Best(int count, IReadOnlySet<PlacementNode> avoided) =>
        _orders.SelectMany(order => order.Best(count, avoided))
            .Concat(avoided.Select(Find).OfType<RankedNode>().Where(node => node.HasRoom && node.Peers.Broken is null));

    private RankedNode? Find(PlacementNode node) => _byPosition[node.Position];

    private NodePeers PeersOf(Node node)
    {
        if (!HasProperties && _peers.TryGetValue("", out var all))
        {
            return all;
        }

        var values = Array.ConvertAll(_properties, property => property.On(node));
        var key = string.Concat(values.Select(value => value is null ? "-" : $"{value.Length}={value}"));
        if (!_peers.TryGetValue(key, out var peers))
        {
            _peers.Add(key, peers = new NodePeers(node));
            _affected.Add(peers);
            for (var i = 0; i < values.Length; i++)
            {
                _properties[i].Add(values[i], peers);
            }
        }

        return peers;
    }

    private void SetBroken(NodePeers peers, string? rule)
    {
        if (rule != peers.Broken)
        {
            peers.All.ForEach(node => node.Count(_counts, -1));
            peers.Broken = rule;
            peers.All.ForEach(node => node.Count(_counts));
        }
    }

    private NodeOrder OrderOf(NodePeers peers, Func<Node, string> standing)
    {
        if (peers.All.Count > FewPeers)
        {
            return peers.Order ?? AddOrder();
        }

        var key = standing(peers.Example);
        if (!_byStanding.TryGetValue(key, out var order))
        {
            _byStanding.Add(key, order = AddOrder());
        }

        return order;
    }

    private NodeOrder AddOrder()
    {
        var order = new NodeOrder();
        _orders.Add(order);
        return order;
    }
}

/// <summary>Finds the nodes that are affected when the count of a value changes.</summary>
internal sealed class PeersByValue(PropertyCounts counts)
{
    private readonly Dictionary<string, List<NodePeers>> _peers = [];
    private int _seen = counts.Changes.Count;

    internal string? On(Node node) => counts.ValueOf(node);

    internal void Add(string? value, NodePeers peers)
    {
        if (value is null)
        {
            return;
        }

        if (!_peers.TryGetValue(value, out var all))
        {
            _peers.Add(value, all = []);
        }

        all.Add(peers);
    }

    /// <summary>Gets the nodes with a value whose count has changed since the last call.</summary>
    internal IEnumerable<NodePeers> Changed()
    {
        for (; _seen < counts.Changes.Count; _seen++)
        {
            foreach (var peers in _peers.GetValueOrDefault(counts.Changes[_seen]) ?? [])
            {
                yield return peers;
            }
        }
    }
}

/// <summary>
/// Nodes with the same values for all properties of spreads and distinct_property. The allocations on other nodes have the same effect on
/// all of them.
/// </summary>
/// <param name="example">Any of these nodes.</param>
internal sealed class NodePeers(Node example)
{
    internal Node Example => example;

    internal List<RankedNode> All { get; } = [];

    /// <summary>Gets or sets the rule that another allocation would break on each of these nodes, or null.</summary>
    internal string? Broken { get; set; }

    /// <summary>Gets the order that contains these nodes, or null if they break a rule.</summary>
    internal NodeOrder? Order { get; private set; }

    internal void MoveTo(NodeOrder? order)
    {
        if (order == Order)
        {
            return;
        }

        foreach (var node in All)
        {
            node.LeaveOrder();
            order?.Add(node);
        }

        Order = order;
    }
}

/// <summary>A node that is feasible for a group, with its score.</summary>
internal sealed class RankedNode(PlacementNode node, NodePeers peers)
{
    /// <summary>The score without the parts that depend on other nodes and on the allocation.</summary>
    internal NodeScore Score;

    internal PlacementNode Node => node;

    internal int Position => node.Position;

    internal NodePeers Peers => peers;

    /// <summary>Gets the score that depends on the other nodes.</summary>
    internal double Spread => peers.Order?.Spread ?? 0;

    /// <summary>Gets how often the node has left an order. Entries that were added before the last time are outdated.</summary>
    internal int Removals { get; private set; }

    /// <summary>Gets or sets the broken rule that depends only on this node, such as distinct_hosts, or null.</summary>
    internal string? Broken { get; set; }

    /// <summary>Gets or sets the missing resource, or null if the group fits.</summary>
    internal string? Exhausted { get; set; }

    internal bool HasRoom => Broken is null && Exhausted is null;

    /// <summary>Removes the node from its <see cref="NodeOrder"/>, whose entry stays in a heap until it reaches the top.</summary>
    internal void LeaveOrder() => Removals++;

    /// <summary>Adds the node to the metrics.</summary>
    internal void Count(MetricsBuilder metrics, int by = 1)
    {
        if ((Broken ?? peers.Broken) is { } rule)
        {
            metrics.Filter(node.Node, rule, by);
        }
        else if (Exhausted is { } dimension)
        {
            metrics.Exhaust(node.Node, dimension, by);
        }
        else
        {
            metrics.Evaluate(by);
        }
    }
}
