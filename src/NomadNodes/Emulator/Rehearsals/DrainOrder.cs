using NomadNodes.Model;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>How one run starts its drains. Work that moves earlier can take the only place of work with a higher priority.</summary>
/// <param name="Nodes">The selected nodes, in the order of their drains.</param>
/// <param name="IsTogether">Whether all drains start in one instant.</param>
internal sealed record DrainOrder(IReadOnlyList<Node> Nodes, bool IsTogether)
{
    private const int MaxNames = 10;

    /// <summary>The first run starts the drains together. In the others, the nodes take turns to be first.</summary>
    /// <param name="run">The number of the run, from 1.</param>
    public static DrainOrder Of(IReadOnlyList<Node> nodes, int run)
    {
        if (run == 1 || nodes.Count == 1)
        {
            return new DrainOrder(nodes, IsTogether: true);
        }

        var (round, turn) = Math.DivRem(run - 2, nodes.Count);
        var others = nodes.Where((_, at) => at != turn).ToArray();
        // Each second round reverses the one before it, so that two rounds try all orders of three nodes.
        new Random(round / 2 * nodes.Count + turn).Shuffle(others);
        if (round % 2 == 1)
        {
            Array.Reverse(others);
        }

        return new DrainOrder([nodes[turn], .. others], IsTogether: false);
    }

    /// <summary>Gets a sentence for the verdict, or null if one node leaves no choice.</summary>
    public string? Describe()
    {
        if (IsTogether)
        {
            return Nodes.Count == 1 ? null : "In the reported run, the drains started together.";
        }

        var names = string.Join(", ", Nodes.Take(MaxNames).Select(node => node.Name));
        var more = Nodes.Count > MaxNames ? $", and {Nodes.Count - MaxNames} more" : "";
        return $"In the reported run, the drains started in this order: {names}{more}.";
    }
}
