using System.Globalization;

namespace NomadNodes.Model;

/// <summary>
/// A version in the syntax of go-version: one or more numbers separated by dots, an optional pre-release, and optional metadata, which is
/// ignored.
/// </summary>
internal sealed class SoftwareVersion : IComparable<SoftwareVersion>
{
    private const int LeastSegments = 3;

    private SoftwareVersion(long[] segments, int given, string prerelease) =>
        (Segments, GivenSegments, Prerelease) = (segments, given, prerelease);

    /// <summary>Gets the numbers, at least three. Missing ones are 0.</summary>
    internal IReadOnlyList<long> Segments { get; }

    internal int GivenSegments { get; }

    /// <summary>Gets the pre-release, or an empty string.</summary>
    internal string Prerelease { get; }

    internal bool IsPrerelease => Prerelease.Length > 0;

    /// <remarks><paramref name="strict"/>: whether a pre-release must begin with a hyphen.</remarks>
    internal static SoftwareVersion? Parse(string text, bool strict)
    {
        // The server parses versions while it starts, so this method does not load the library of regular expressions.
        var halves = (text.StartsWith('v') ? text[1..] : text).Split('+', 2);
        var version = halves[0];
        var end = 0;
        while (end < version.Length && (char.IsAsciiDigit(version[end]) || version[end] == '.'))
        {
            end++;
        }

        if (ReadPrerelease(version[end..], strict) is not { } prerelease || (halves is [_, var metadata] && !IsLabel(metadata, strict)))
        {
            return null;
        }

        var parts = version[..end].Split('.');
        var segments = new long[Math.Max(LeastSegments, parts.Length)];
        for (var i = 0; i < parts.Length; i++)
        {
            if (!long.TryParse(parts[i], NumberStyles.None, CultureInfo.InvariantCulture, out segments[i]))
            {
                return null;
            }
        }

        return new SoftwareVersion(segments, parts.Length, prerelease);
    }

    public int CompareTo(SoftwareVersion? other)
    {
        if (other is null)
        {
            return 1;
        }

        var bySegments = CompareSegments(other);
        return bySegments != 0 ? bySegments : ComparePrereleases(Prerelease, other.Prerelease);
    }

    internal int CompareSegments(SoftwareVersion other)
    {
        for (var i = 0; i < Math.Max(Segments.Count, other.Segments.Count); i++)
        {
            var difference = Segment(i).CompareTo(other.Segment(i));
            if (difference != 0)
            {
                return difference;
            }
        }

        return 0;
    }

    internal long Segment(int at) => at < Segments.Count ? Segments[at] : 0;

    /// <summary>
    /// Compares two pre-releases. A release is greater than its pre-releases. Parts are compared as numbers if both are numbers, and a
    /// number is less than a text.
    /// </summary>
    private static int ComparePrereleases(string left, string right)
    {
        if (left == right)
        {
            return 0;
        }

        if (left.Length == 0 || right.Length == 0)
        {
            return left.Length == 0 ? 1 : -1;
        }

        string[] a = left.Split('.'), b = right.Split('.');
        for (var i = 0; i < Math.Min(a.Length, b.Length); i++)
        {
            var difference = ComparePart(a[i], b[i]);
            if (difference != 0)
            {
                return difference;
            }
        }

        return a.Length.CompareTo(b.Length);
    }

    private static int ComparePart(string left, string right)
    {
        var leftIsNumber = long.TryParse(left, NumberStyles.None, CultureInfo.InvariantCulture, out var i);
        var rightIsNumber = long.TryParse(right, NumberStyles.None, CultureInfo.InvariantCulture, out var j);
        if (leftIsNumber && rightIsNumber)
        {
            return i.CompareTo(j);
        }

        return leftIsNumber != rightIsNumber ? (leftIsNumber ? -1 : 1) : string.CompareOrdinal(left, right);
    }

    /// <summary>Reads the text after the numbers. Returns null if it is not valid.</summary>
    private static string? ReadPrerelease(string text, bool strict) => text switch
    {
        "" => "",
        ['-', .. var label] when IsLabel(label, strict) => label,
        _ => !strict && IsLabel(text, strict) ? text : null,
    };

    /// <summary>A label has parts of letters, digits and hyphens, separated by dots. The loose form also accepts tildes.</summary>
    private static bool IsLabel(string text, bool strict) =>
        text.Split('.').All(part => part.Length > 0 && part.All(c => char.IsAsciiLetterOrDigit(c) || c == '-' || (c == '~' && !strict)));
}
