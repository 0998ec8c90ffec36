using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Model;

/// <summary>
/// Parses and formats Go's durations (<c>1h30m</c>, <c>1.5s</c>, <c>-2us</c>) in nanoseconds, with the error texts of Go's parser.
/// </summary>
internal static partial class GoDuration
{
    internal const long Microsecond = 1_000;
    internal const long Millisecond = 1_000_000;
    internal const long Second = 1_000_000_000;
    internal const long Minute = 60 * Second;
    internal const long Hour = 60 * Minute;

    /// <summary>The absolute value of <see cref="long.MinValue"/>, which is the longest duration.</summary>
    private const ulong MaxMagnitude = 1UL << 63;

    private const string Invalid = "invalid duration";

    /// <summary>Adds two durations. A sum that is too large for a number becomes the longest duration, not a negative one.</summary>
    internal static long Add(long left, long right)
    {
        var sum = unchecked(left + right);
        var isTooLarge = left < 0 == right < 0 && sum < 0 != left < 0;
        return !isTooLarge ? sum : left < 0 ? long.MinValue : long.MaxValue;
    }

    /// <summary>Parses a duration: an optional sign, and then <c>0</c> or numbers with units.</summary>
    /// <remarks><paramref name="error"/>: Go's error text.</remarks>
    internal static bool TryParse(string text, out long nanoseconds, [NotNullWhen(false)] out string? error)
    {
        var start = text is ['+' or '-', ..] ? 1 : 0;
        var magnitude = 0UL;
        var problem = text.AsSpan(start) is "0" ? null : AddTerms(text, start, ref magnitude);
        var signed = text is ['-', ..] ? -(Int128)magnitude : magnitude;
        problem ??= signed > long.MaxValue ? Invalid : null;

        nanoseconds = problem is null ? (long)signed : 0;
        error = problem is null ? null : $"time: {problem} {GoDurationText.Quote(text)}";
        return error is null;
    }

    /// <summary>Formats a duration like Go: <c>24h0m0s</c>, <c>1.5s</c>, <c>250ms</c>, <c>0s</c>.</summary>
    internal static string Format(long nanoseconds) => GoDurationText.Format(nanoseconds);

    /// <summary>Returns the problem of the first term that has one, or null.</summary>
    private static string? AddTerms(string text, int start, ref ulong sum)
    {
        do
        {
            var term = Term().Match(text, start);
            if (!term.Success
                || !ulong.TryParse("0" + term.Groups["whole"].Value, CultureInfo.InvariantCulture, out var whole)
                || whole > MaxMagnitude)
            {
                return Invalid;
            }

            var name = term.Groups["unit"].ValueSpan;
            if (LengthOfUnit(name) is not { } unit)
            {
                return name.IsEmpty ? "missing unit in duration" : $"unknown unit {GoDurationText.Quote(name)} in duration";
            }

            var length = ((UInt128)whole * unit) + LengthOfFraction(term.Groups["fraction"].ValueSpan, unit);

            // Go: the sum has 64 bits, so two terms of the greatest length add up to zero.
            sum = unchecked(sum + (ulong)length);
            if (length > MaxMagnitude || sum > MaxMagnitude)
            {
                return Invalid;
            }

            start += term.Length;
        }
        while (start < text.Length);

        return null;
    }

    private static ulong? LengthOfUnit(ReadOnlySpan<char> name) => name switch
    {
        "h" => Hour,
        "m" => Minute,
        "s" => Second,
        "ms" => Millisecond,
        "us" or "\u00B5s" or "\u03BCs" => Microsecond,
        "ns" => 1,
        _ => null,
    };

    // Go: a fraction has the rounding errors of a double, and only as many digits count as fit into 63 bits. With decimal,
    // 0.3333333333333333333h would be one nanosecond less than 20m.
    private static ulong LengthOfFraction(ReadOnlySpan<char> digits, ulong unit)
    {
        const int MostDigits = 19;
        var significant = digits.TrimStart('0');
        if (significant.IsEmpty)
        {
            return 0;
        }

        var count = Math.Min(significant.Length, MostDigits);
        var number = ulong.Parse(significant[..count], CultureInfo.InvariantCulture);
        if (number > MaxMagnitude)
        {
            (number, count) = (number / 10, count - 1);
        }

        // Math.Pow rounds differently from 23 places on.
        var places = digits.Length - significant.Length + count;
        var divisor = Enumerable.Repeat(10.0, places).Aggregate((product, ten) => product * ten);
        return (ulong)(number * (unit / divisor));
    }

    [GeneratedRegex(@"\G(?=\.?[0-9])(?<whole>[0-9]*)(\.(?<fraction>[0-9]*))?(?<unit>[^0-9.]*)", RegexOptions.ExplicitCapture)]
    private static partial Regex Term();
}

/// <summary>Formats a duration, and quotes a text in the error texts of Go's parser.</summary>
internal static class GoDurationText
{
    internal static string Format(long nanoseconds)
    {
        // The absolute value of long.MinValue fits only in an unsigned number.
        var magnitude = nanoseconds < 0 ? unchecked((ulong)-nanoseconds) : (ulong)nanoseconds;
        var text = magnitude < GoDuration.Second ? Short(magnitude) : Long(magnitude);
        return nanoseconds < 0 ? "-" + text : text;
    }

    /// <summary>Adds double quotes. Bytes below 0x20 and from 0x80 on are written as <c>\xNN</c>.</summary>
    internal static string Quote(ReadOnlySpan<char> text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var value in RawText.Bytes(text))
        {
            if (value is (byte)'"' or (byte)'\\')
            {
                quoted.Append('\\').Append((char)value);
            }
            else if (value is < 0x20 or >= 0x80)
            {
                quoted.Append(CultureInfo.InvariantCulture, $"\\x{value:x2}");
            }
            else
            {
                quoted.Append((char)value);
            }
        }
        return quoted.Append('"').ToString();
    }

    private static string Short(ulong nanoseconds) => nanoseconds switch
    {
        0 => "0s",
        < GoDuration.Microsecond => Text($"{nanoseconds}ns"),
        < GoDuration.Millisecond => Decimal(nanoseconds, GoDuration.Microsecond, 3) + "\u00B5s",
        _ => Decimal(nanoseconds, GoDuration.Millisecond, 6) + "ms",
    };

    private static string Long(ulong nanoseconds)
    {
        var seconds = Decimal(nanoseconds % GoDuration.Minute, GoDuration.Second, 9) + "s";
        var minutes = nanoseconds / GoDuration.Minute;
        if (minutes == 0)
        {
            return seconds;
        }

        return minutes < 60 ? Text($"{minutes}m{seconds}") : Text($"{minutes / 60}h{minutes % 60}m{seconds}");
    }

    private static string Decimal(ulong value, ulong unit, int digits)
    {
        var fraction = value % unit;
        if (fraction == 0)
        {
            return Text($"{value / unit}");
        }

        var padded = fraction.ToString(CultureInfo.InvariantCulture).PadLeft(digits, '0').TrimEnd('0');
        return Text($"{value / unit}.{padded}");
    }

    private static string Text(FormattableString text) => FormattableString.Invariant(text);
}
