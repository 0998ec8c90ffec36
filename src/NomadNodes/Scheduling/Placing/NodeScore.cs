using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The scores of a node. A score of 0 counts as missing, except for binpack.</summary>
internal struct NodeScore
{
    /// <summary>The highest number of scores.</summary>
    internal const int MaxScores = 6;

    internal double Binpack;
    internal double AntiAffinity;
    internal double Penalty;
    internal double Affinity;
    internal double Spread;
    internal double Preemption;

    /// <summary>Gets how many scores are not missing.</summary>
    internal readonly int Count => 1 + CountOf(AntiAffinity) + CountOf(Penalty) + CountOf(Affinity) + CountOf(Spread) + CountOf(Preemption);

    /// <summary>Gets the mean of the scores that are not missing.</summary>
    internal readonly double Norm => (Binpack + AntiAffinity + Penalty + Affinity + Spread + Preemption) / Count;

    internal readonly NodeScoreMeta ToMeta(string nodeId)
    {
        var scores = new Dictionary<string, double>
        {
            ["binpack"] = Binpack,
            ["job-anti-affinity"] = AntiAffinity,
            ["node-reschedule-penalty"] = Penalty,
            ["node-affinity"] = Affinity,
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

    internal AffinityScore(Job job, TaskGroup group, OperandCache operands)
    {
        _operands = operands;
        _affinities =
            [.. job.Affinities ?? [], .. group.Affinities ?? [], .. (group.Tasks ?? []).SelectMany(task => task.Affinities ?? [])];
        _total = _affinities.Sum(affinity => Math.Abs((double)affinity.Weight));
    }

    internal double Of(Node node)
    {
        if (_total == 0)
        {
            return 0;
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

        return met / _total;
    }
}

/// <summary>The score for the spreads of a job. It is higher if a placement improves the distribution.</summary>
internal sealed class SpreadScore
{
    private readonly List<(Spread Spread, PropertyCounts Counts)> _spreads = [];
    private readonly long _count;
    private readonly double _weights;

    internal SpreadScore(Job job, TaskGroup group, JobPresence presence, Func<string, Node?> findNode)
    {
        _count = group.Count;
        foreach (var spread in (group.Spreads ?? []).Concat(job.Spreads ?? []))
        {
            var target = spread.Attribute;
            _spreads.Add(
                (spread, presence.Count(target, group.Name, id => findNode(id) is { } node ? Target.Resolve(target, node) : null)));
            _weights += spread.Weight;
        }
    }

    /// <summary>Gets the counts that decide the score.</summary>
    internal IEnumerable<PropertyCounts> Properties => _spreads.Select(spread => spread.Counts);

    /// <summary>Gets a text that is the same for nodes with the same score.</summary>
    internal string Standing(Node node) => string.Join(' ', _spreads.Select(spread =>
        Target.Resolve(spread.Spread.Attribute, node) is { } value
            ? string.Create(CultureInfo.InvariantCulture, $"{spread.Counts.Of(value)}/{Desired(spread.Spread, value)}")
            : "-"));

    internal double Of(Node node)
    {
        var total = 0.0;
        foreach (var (spread, counts) in _spreads)
        {
            total += Boost(spread, counts, Target.Resolve(spread.Attribute, node));
        }

        return total;
    }

    private double Boost(Spread spread, PropertyCounts counts, string? value)
    {
        if (value is null)
        {
            return -1;
        }

        return Desired(spread, value) switch
        {
            null => EvenBoost(counts, value),
            <= 0 => -1,
            { } desired => (desired - (counts.Of(value) + 1)) / desired * (_weights > 0 ? spread.Weight / _weights : 1),
        };
    }

    /// <summary>Gets the number of allocations that the targets ask for, or null without targets.</summary>
    private double? Desired(Spread spread, string value) => spread.SpreadTarget is { Count: > 0 } targets
        ? (targets.FirstOrDefault(target => target.Value == value)?.Percent ?? 100 - targets.Sum(target => target.Percent)) * _count / 100.0
        : null;

    /// <summary>Without targets, values with fewer allocations have a higher score than those with more.</summary>
    private static double EvenBoost(PropertyCounts counts, string value)
    {
        if (counts.Range is not { } range)
        {
            return 0;
        }

        double least = range.Least, most = range.Most, here = counts.Of(value);
        if (here == 0)
        {
            return 1;
        }

        if (here != least)
        {
            return (least - here) / least;
        }

        return least == most ? -1 : (most - least) / least;
    }
}
