using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The scores of a node. A score of 0 counts as missing, except for binpack and the affinity.</summary>
internal struct NodeScore
{
    /// <summary>The highest number of scores.</summary>
    internal const int MaxScores = 6;

    internal double Binpack;
    internal double AntiAffinity;
    internal double Penalty;
    internal double? Affinity;
    internal double Spread;
    internal double Preemption;

    /// <summary>Gets how many scores are not missing.</summary>
    internal readonly int Count =>
        1 + CountOf(AntiAffinity) + CountOf(Penalty) + (Affinity is null ? 0 : 1) + CountOf(Spread) + CountOf(Preemption);

    /// <summary>Gets the mean of the scores that are not missing.</summary>
    internal readonly double Norm => (Binpack + AntiAffinity + Penalty + (Affinity ?? 0) + Spread + Preemption) / Count;

    internal readonly NodeScoreMeta ToMeta(string nodeId)
    {
        var scores = new Dictionary<string, double>
        {
            ["binpack"] = Binpack,
            ["job-anti-affinity"] = AntiAffinity,
            ["node-reschedule-penalty"] = Penalty,
            ["node-affinity"] = Affinity ?? 0,
        };
        if (Spread != 0)
        {
            scores["allocation-spread"] = Spread;
        }

        if (Preemption != 0)
        {
            scores["preemption"] = Preemption;
        }

        return new NodeScoreMeta { NodeID = nodeId, Scores = scores, NormScore = Norm };
    }

    /// <summary>Nomad: the metrics of system jobs contain only this score.</summary>
    internal readonly NodeScoreMeta ToBinpackMeta(string nodeId) =>
        new() { NodeID = nodeId, Scores = new Dictionary<string, double> { ["binpack"] = Binpack }, NormScore = Binpack };

    private static int CountOf(double score) => score != 0 ? 1 : 0;
}

/// <summary>The score for the usage of a node, from 0 to 1.</summary>
internal static class BinpackScore
{
    private const double MaxBinpack = 18;

    /// <remarks><paramref name="used"/>: the resources in use, including the new allocation.</remarks>
    internal static double Of(Amount used, Amount room, bool spreadsLoad)
    {
        var total = PowerOfTen(Free(used.Cpu, room.Cpu)) + PowerOfTen(Free(used.Memory, room.Memory));
        return Math.Clamp(spreadsLoad ? total - 2 : 20 - total, 0, MaxBinpack) / MaxBinpack;
    }

    private static double Free(long used, long room) => room > 0 ? 1 - (double)used / room : 0;

    /// <summary>
    /// Calculates the power like Go's math.Pow, whose last digit can differ from <see cref="Math.Pow"/>. The fraction is first reduced to
    /// at most one half.
    /// </summary>
    /// <remarks><paramref name="exponent"/>: a number up to 1. It is negative for a node that has room only after evictions.</remarks>
    private static double PowerOfTen(double exponent) => exponent switch
    {
        < 0 => 1 / PowerOfTen(-exponent),
        > 0.5 => 10 * Math.Exp((exponent - 1) * Math.Log(10)),
        _ => Math.Exp(exponent * Math.Log(10)),
    };
}

/// <summary>The weights of the affinities that a node matches, relative to all weights. The result is between -1 and 1.</summary>
internal sealed class AffinityScore
{
    private readonly List<Affinity> _affinities;
    private readonly OperandCache _operands;
    private readonly double _total;
    private readonly bool _omitsZero;

    internal AffinityScore(Job job, TaskGroup group, OperandCache operands, ApiVersion version)
    {
        _omitsZero = version.Has(VersionRules.UnmetAffinitiesHaveNoScore);
        _operands = operands;
        _affinities =
            [.. job.Affinities ?? [], .. group.Affinities ?? [], .. (group.Tasks ?? []).SelectMany(task => task.Affinities ?? [])];
        _total = _affinities.Sum(affinity => Math.Abs((double)affinity.Weight));
    }

    /// <summary>Returns null if the score is not part of the mean.</summary>
    internal double? Of(Node node)
    {
        if (_total == 0)
        {
            return null;
        }

        var met = 0L;
        foreach (var affinity in _affinities)
        {
            if (Operators.Holds(
                affinity.Operand, Target.Resolve(affinity.LTarget, node), Target.Resolve(affinity.RTarget, node), _operands))
            {
                met += affinity.Weight;
            }
        }

        return met == 0 && _omitsZero ? null : met / _total;
    }
}
