using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts constraints, affinities and spreads. An empty list counts as missing.</summary>
internal static class PlacementCanonical
{
    private const long DefaultWeight = 50;

    public static IReadOnlyList<Constraint>? Constraints(List<ConstraintRequest?>? sent) =>
        RequestList.Convert(sent, constraint => new Constraint
        {
            LTarget = constraint.LTarget,
            RTarget = constraint.RTarget,
            Operand = constraint.Operand,
        });

    public static IReadOnlyList<Affinity>? Affinities(List<AffinityRequest?>? sent) => RequestList.Convert(sent, affinity => new Affinity
    {
        LTarget = affinity.LTarget,
        RTarget = affinity.RTarget,
        Operand = affinity.Operand,
        Weight = affinity.Weight ?? DefaultWeight,
    });

    public static IReadOnlyList<Spread>? Spreads(List<SpreadRequest?>? sent) => RequestList.Convert(sent, spread => new Spread
    {
        Attribute = spread.Attribute,
        Weight = spread.Weight ?? DefaultWeight,
        SpreadTarget = RequestList.Convert(
            spread.SpreadTarget,
            target => new SpreadTarget { Value = target.Value, Percent = (long)target.Percent }),
    });
}
