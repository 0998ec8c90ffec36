using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>A list of conditions for a version, such as <c>&gt;= 1.6, &lt; 3.0</c>. All of them must match.</summary>
internal sealed class VersionConstraint
{
    private const string Pessimistic = "~>";

    private static readonly string[] Operators = [">=", "<=", "!=", Pessimistic, "=", ">", "<"];

    private readonly List<(string Operator, SoftwareVersion Version)> _terms = [];
    private readonly bool _isStrict;

    private VersionConstraint(bool isStrict) => _isStrict = isStrict;

    /// <summary>Returns null if the text is not valid.</summary>
    /// <remarks>
    /// <paramref name="strict"/>: whether to use the rules of <c>semver</c>. Nomad: with these rules, pre-releases are normal versions, and
    /// <c>~&gt;</c> is not an operator. With the rules of <c>version</c>, a pre-release matches only a condition that contains a
    /// pre-release with the same numbers.
    /// </remarks>
    internal static VersionConstraint? Parse(string text, bool strict)
    {
        var constraint = new VersionConstraint(strict);
        foreach (var part in text.Split(','))
        {
            if (Term(part, strict) is not { } term)
            {
                return null;
            }

            constraint._terms.Add(term);
        }

        return constraint;
    }

    /// <summary>Gets the text of the first condition that is not valid, or null.</summary>
    internal static string? FirstMalformed(string text, bool strict) => Array.Find(text.Split(','), part => Term(part, strict) is null);

    private static (string Operator, SoftwareVersion Version)? Term(string part, bool strict)
    {
        var condition = part.Trim();
        var found = Array.Find(Operators, o => condition.StartsWith(o, StringComparison.Ordinal)) ?? "";
        return (strict && found == Pessimistic) || SoftwareVersion.Parse(condition[found.Length..].TrimStart(), strict) is not { } version
            ? null
            : (found, version);
    }

    internal bool Allows(string text)
    {
        if (SoftwareVersion.Parse(text, _isStrict) is not { } version)
        {
            return false;
        }

        foreach (var (op, bound) in _terms)
        {
            if (!Holds(op, version, bound))
            {
                return false;
            }
        }

        return true;
    }

    private bool Holds(string op, SoftwareVersion version, SoftwareVersion bound)
    {
        var order = version.CompareTo(bound);
        return op switch
        {
            "" or "=" => order == 0,
            "!=" => order != 0,
            _ when !_isStrict && !MayCompare(version, bound) => false,
            ">" => order > 0,
            "<" => order < 0,
            ">=" => order >= 0,
            "<=" => order <= 0,
            _ => order >= 0 && SharesAllButTheLast(version, bound),
        };
    }

    private static bool MayCompare(SoftwareVersion version, SoftwareVersion bound) =>
        !version.IsPrerelease || (bound.IsPrerelease && version.CompareSegments(bound) == 0);

    /// <summary>
    /// <c>~&gt; 1.2.3</c> matches 1.2.9 but not 1.3.0, and <c>~&gt; 1.2</c> matches 1.9 but not 2.0. A pre-release in the condition matches
    /// only pre-releases.
    /// </summary>
    private static bool SharesAllButTheLast(SoftwareVersion version, SoftwareVersion bound)
    {
        if (bound.IsPrerelease && !version.IsPrerelease)
        {
            return false;
        }

        for (var i = 0; i < bound.GivenSegments - 1; i++)
        {
            if (version.Segment(i) != bound.Segment(i))
            {
                return false;
            }
        }

        return true;
    }
}
