using System.Globalization;
using NomadNodes.Filtering;
using NomadNodes.Filtering.Compilation;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Constraints that depend only on the node, and not on its allocations.</summary>
internal sealed class ConstraintSet
{
    private readonly List<Constraint> _constraints = [];
    private readonly Dictionary<string, string?> _unmetByClass = [];
    private readonly OperandCache _operands;

    internal ConstraintSet(IEnumerable<Constraint> constraints, OperandCache operands)
    {
        _operands = operands;
        foreach (var constraint in constraints)
        {
            if (constraint.Operand is Operators.DistinctHosts or Operators.DistinctProperty)
            {
                continue;
            }

            _constraints.Add(constraint);
            Escapes |= Target.IsUnique(constraint.LTarget) || Target.IsUnique(constraint.RTarget);
        }
    }

    internal bool Escapes { get; }

    /// <summary>
    /// Gets the text of the first constraint that the node does not match, in the form of the metrics. Returns null if all match.
    /// </summary>
    internal string? Unmet(Node node)
    {
        if (_constraints.Count == 0 || Escapes || node.ComputedClass.Length == 0)
        {
            return FindUnmet(node);
        }

        if (!_unmetByClass.TryGetValue(node.ComputedClass, out var unmet))
        {
            _unmetByClass.Add(node.ComputedClass, unmet = FindUnmet(node));
        }

        return unmet;
    }

    private string? FindUnmet(Node node)
    {
        foreach (var constraint in _constraints)
        {
            var left = Target.Resolve(constraint.LTarget, node);
            var right = Target.Resolve(constraint.RTarget, node);
            if (!Operators.Holds(constraint.Operand, left, right, _operands))
            {
                return Text(constraint);
            }
        }

        return null;
    }

    private static string Text(Constraint constraint)
    {
        var operand = constraint.Operand.Length > 0 ? constraint.Operand : "=";
        return $"{constraint.LTarget} {operand} {constraint.RTarget}";
    }
}

/// <summary>Evaluates the operators of constraints and affinities.</summary>
internal static class Operators
{
    internal const string DistinctHosts = "distinct_hosts";
    internal const string DistinctProperty = "distinct_property";

    /// <remarks>
    /// <paramref name="left"/> and <paramref name="right"/>: the values, or null if they are missing. <paramref name="patterns"/>: the
    /// cache of parsed operands.
    /// </remarks>
    internal static bool Holds(string operand, string? left, string? right, OperandCache patterns) => operand switch
    {
        "" or "=" or "==" or "is" => left is not null && left == right,
        "!=" or "not" => left != right,
        "is_set" => left is not null,
        "is_not_set" => left is null,
        _ => left is not null && right is not null && HoldsForBoth(operand, left, right, patterns),
    };

    private static bool HoldsForBoth(string operand, string left, string right, OperandCache patterns) => operand switch
    {
        "<" => Compare(left, right) is < 0,
        "<=" => Compare(left, right) is <= 0,
        ">" => Compare(left, right) is > 0,
        ">=" => Compare(left, right) is >= 0,
        "version" => patterns.Versions(right, strict: false)?.Allows(left) ?? false,
        "semver" => patterns.Versions(right, strict: true)?.Allows(left) ?? false,
        "regexp" => patterns.Pattern(right)?.IsMatch(left) ?? false,
        "set_contains" or "set_contains_all" => Items(right).All(Items(left).Contains),
        "set_contains_any" => Items(right).Any(Items(left).Contains),
        _ => false,
    };

    private static HashSet<string> Items(string list) => [.. list.Split(',', StringSplitOptions.TrimEntries)];

    /// <summary>
    /// Nomad: the values are compared as integers if both are integers, otherwise as floating-point numbers in Go's syntax (such as
    /// <c>1_000</c> and <c>1e3</c>), and otherwise as texts by their bytes. Returns null for NaN, which has no order.
    /// </summary>
    private static int? Compare(string left, string right)
    {
        var culture = CultureInfo.InvariantCulture;
        if (long.TryParse(left, NumberStyles.AllowLeadingSign, culture, out var i)
            && long.TryParse(right, NumberStyles.AllowLeadingSign, culture, out var j))
        {
            return i.CompareTo(j);
        }

        var (x, y) = (Filtering.Compilation.GoFloat.Parse(left), Filtering.Compilation.GoFloat.Parse(right));
        if (x.Error != NumberError.None || y.Error != NumberError.None)
        {
            return string.CompareOrdinal(left, right);
        }

        return double.IsNaN(x.Value) || double.IsNaN(y.Value) ? null : x.Value.CompareTo(y.Value);
    }
}

/// <summary>
/// The parsed operands of constraints, so that each one is parsed once for an evaluation. An operand that is not valid is stored as null,
/// and its constraint never matches.
/// </summary>
internal sealed class OperandCache
{
    private readonly Dictionary<(string Text, bool Strict), VersionConstraint?> _versions = [];
    private readonly Dictionary<string, RegularExpression?> _patterns = [];

    /// <remarks><paramref name="strict"/>: whether to use the rules of <c>semver</c> and not those of <c>version</c>.</remarks>
    internal VersionConstraint? Versions(string text, bool strict)
    {
        if (_versions.TryGetValue((text, strict), out var known))
        {
            return known;
        }

        return _versions[(text, strict)] = VersionConstraint.Parse(text, strict);
    }

    internal RegularExpression? Pattern(string text)
    {
        if (_patterns.TryGetValue(text, out var known))
        {
            return known;
        }

        return _patterns[text] = RegularExpression.Parse(text);
    }
}
