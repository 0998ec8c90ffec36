using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The score for the spreads of a job. It is higher if a placement improves the distribution.</summary>
internal sealed class SpreadScore
{
    private const string OtherValues = "*";

    private readonly List<(Spread Spread, PropertyCounts Counts)> _spreads = [];
    private readonly long _count;
    private readonly double _weights;

    internal SpreadScore(Job job, TaskGroup group, JobPresence presence, Func<string, Node?> findNode)
    {
        _count = group.Count;
        foreach (var spread in (group.Spreads ?? []).Concat(job.Spreads ?? []))
        {
            _spreads.Add((spread, presence.Count(node => ValueOf(spread, node), group.Name, findNode)));
            _weights += spread.Weight;
        }
    }

    /// <summary>Gets the counts that decide the score.</summary>
    internal IEnumerable<PropertyCounts> Properties => _spreads.Select(spread => spread.Counts);

    /// <summary>Gets a text that is the same for nodes with the same score.</summary>
    internal string Standing(Node node) => string.Join(' ', _spreads.Select(spread =>
        spread.Counts.ValueOf(node) is { } value
            ? string.Create(CultureInfo.InvariantCulture, $"{spread.Counts.Of(value)}/{Desired(spread.Spread, value)}")
            : "-"));

    internal double Of(Node node)
    {
        var total = 0.0;
        foreach (var (spread, counts) in _spreads)
        {
            total += Boost(spread, counts, counts.ValueOf(node));
        }

        return total;
    }

    /// <summary>Nomad: if a spread has targets, all values without one count as one value.</summary>
    private static string? ValueOf(Spread spread, Node node)
    {
        var value = Target.Resolve(spread.Attribute, node);
        return value is not null && spread.SpreadTarget is { Count: > 0 } targets && !targets.Any(target => target.Value == value)
            ? OtherValues
            : value;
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
    private double? Desired(Spread spread, string value)
    {
        if (spread.SpreadTarget is not { Count: > 0 } targets)
        {
            return null;
        }

        // Nomad: what the targets leave replaces the percentage of "*". Targets that all have 0 % leave nothing.
        var percent = value == OtherValues && targets.Sum(target => target.Percent) is > 0 and < 100 and var sum
            ? 100 - sum
            : targets.FirstOrDefault(target => target.Value == value)?.Percent ?? 0;
        return percent * _count / 100.0;
    }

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
