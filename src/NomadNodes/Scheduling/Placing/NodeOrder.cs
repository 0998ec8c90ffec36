using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Nodes with the same spread score, sorted by the other scores.</summary>
internal sealed class NodeOrder
{
    // One heap for each number of scores, because an additional score changes the mean of few scores more than the mean of many. Most
    // evaluations need only the first few nodes, so sorting all of them would be wasted.
    private readonly PriorityQueue<RankedNode, NodeRank>?[] _heaps = new PriorityQueue<RankedNode, NodeRank>?[NodeScore.MaxScores + 1];

    /// <summary>Gets any of the nodes, or null if there is none.</summary>
    internal Node? Example
    {
        get
        {
            foreach (var heap in _heaps)
            {
                if (heap is not null && DropRemoved(heap))
                {
                    return heap.Peek().Node.Node;
                }
            }

            return null;
        }
    }

    internal double Spread { get; set; }

    internal void Add(RankedNode node)
    {
        if (node.HasRoom)
        {
            (_heaps[node.Score.Count] ??= new()).Enqueue(node, new NodeRank(node.Score.Norm, node.Position, node.Removals));
        }
    }

    internal List<RankedNode> Best(int count, IReadOnlySet<PlacementNode> avoided)
    {
        List<RankedNode> best = [];
        List<RankedNode> taken = [];
        foreach (var heap in _heaps.OfType<PriorityQueue<RankedNode, NodeRank>>())
        {
            var end = best.Count + count;
            while (best.Count < end && DropRemoved(heap) && heap.TryDequeue(out var node, out _))
            {
                taken.Add(node);
                if (!avoided.Contains(node.Node))
                {
                    best.Add(node);
                }
            }

            taken.ForEach(Add);
            taken.Clear();
        }

        return best;
    }

    /// <summary>Drops the entries of removed nodes from the top of a heap. Returns false if the heap is empty.</summary>
    private static bool DropRemoved(PriorityQueue<RankedNode, NodeRank> heap)
    {
        while (heap.TryPeek(out var node, out var rank) && rank.Removals != node.Removals)
        {
            heap.Dequeue();
        }

        return heap.Count > 0;
    }
}

/// <summary>The highest score comes first, and among equal scores the lowest position.</summary>
internal readonly record struct NodeRank(double Score, int Position, int Removals = 0) : IComparable<NodeRank>
{
    public int CompareTo(NodeRank other) => Score != other.Score ? other.Score.CompareTo(Score) : Position.CompareTo(other.Position);
}
