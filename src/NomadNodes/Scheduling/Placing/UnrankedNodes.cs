namespace NomadNodes.Scheduling;

/// <summary>
/// The nodes that have room for a group and that the evaluation has not touched. Most evaluations place few allocations, so such a node is
/// only a score until it is among the best ones or the plan changes it.
/// </summary>
/// <remarks>It only saves time, and must never change a decision.</remarks>
internal sealed class UnrankedNodes
{
    private readonly PlacementContext _context;
    private readonly PriorityQueue<int, NodeRank> _best;
    private readonly bool[] _contains;
    private int _seen;

    internal UnrankedNodes(PlacementContext context, List<(int Position, NodeRank Rank)> nodes)
    {
        (_context, _seen, Count) = (context, context.Changes.Count, nodes.Count);
        _best = new(nodes);
        _contains = new bool[context.Count];
        nodes.ForEach(node => _contains[node.Position] = true);
    }

    internal int Count { get; private set; }

    /// <summary>Moves the nodes that the next selection needs: the changed ones, the avoided ones, and the best of the others.</summary>
    internal void MoveTo(RankedNodes ranked, int best, IEnumerable<PlacementNode> avoided)
    {
        for (; _seen < _context.Changes.Count; _seen++)
        {
            TryMove(_context.Changes[_seen].Position, ranked);
        }

        foreach (var node in avoided)
        {
            TryMove(node.Position, ranked);
        }

        while (best > 0 && _best.TryDequeue(out var position, out _))
        {
            best -= TryMove(position, ranked) ? 1 : 0;
        }
    }

    private bool TryMove(int position, RankedNodes ranked)
    {
        if (!_contains[position])
        {
            return false;
        }

        _contains[position] = false;
        Count--;
        ranked.Add(_context.NodeAt(position));
        return true;
    }
}
