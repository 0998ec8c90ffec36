using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The nodes with the highest scores. If scores are equal, the first node has precedence.</summary>
internal sealed class BestScores
{
    /// <summary>Nomad reports five.</summary>
    internal const int Kept = 5;

    private readonly List<Entry> _best = new(Kept + 1);

    internal PlacementNode? Best => _best.Count > 0 ? _best[0].Node : null;

    /// <param name="node">The node, which must not be added twice.</param>
    /// <param name="score">The score of the node.</param>
    internal void Offer(PlacementNode node, in NodeScore score)
    {
        var norm = score.Norm;
        var at = _best.Count;
        while (at > 0 && (_best[at - 1].Norm < norm || (_best[at - 1].Norm == norm && _best[at - 1].Node.Position > node.Position)))
        {
            at--;
        }

        _best.Insert(at, new Entry(node, score, norm));
        if (_best.Count > Kept)
        {
            _best.RemoveAt(Kept);
        }
    }

    internal List<NodeScoreMeta> ToMeta() => _best.ConvertAll(entry => entry.Score.ToMeta(entry.Node.Node.ID));

    private sealed record Entry(PlacementNode Node, NodeScore Score, double Norm);
}
