using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Consecutive slots of a node to fill. They are one request, so that a count that does not fit needs no memory.</summary>
internal readonly record struct SlotRequest(PlacementNode Node, int Slot, int Count)
{
    internal Allocation? Previous { get; init; }

    /// <summary>Gets whether the placement stops <see cref="Previous"/>.</summary>
    internal bool Replaces { get; init; }

    internal bool IsCanary { get; init; }

    internal static SlotRequest After(Allocation previous, PlacementNode node, bool replaces) =>
        new(node, SystemSlots.Of(previous), Count: 1) { Previous = previous, Replaces = replaces };
}
