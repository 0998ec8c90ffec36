using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Parses and formats Go's durations (<c>1h30m</c>, <c>1.5s</c>, <c>-2us</c>) in nanoseconds, with the error texts of Go's parser.
/// </summary>
internal static class GoDuration
{
    internal const long Microsecond = 1_000;
    internal const long Millisecond = 1_000_000;
    internal const long Second = 1_000_000_000;
    internal const long Minute = 60 * Second;
    internal const long Hour = 60 * Minute;

    /// <summary>Adds two durations. A sum that is too large for a number becomes the longest duration, not a negative one.</summary>
    internal static long Add(long left, long right)
    {
        var sum = unchecked(left + right);
        var isTooLarge = left < 0 == right < 0 && sum < 0 != left < 0;
        return !isTooLarge ? sum : left < 0 ? long.MinValue : long.MaxValue;
    }

    /// <summary>
    /// Parses a duration. It consists of an optional sign and numbers with the units <c>ns us µs μs ms s m h</c> in any order, or is
    /// <c>0</c>.
    /// </summary>
    /// <param name="text">The text, which can contain placeholders for raw bytes (<see cref="RawText"/>).</param>
    /// <param name="nanoseconds">The duration, or 0 after an error.</param>
    /// <param name="error">The error text, such as <c>time: unknown unit "d" in duration "1d"</c>.</param>
    internal static bool TryParse(string text, out long nanoseconds, [NotNullWhen(false)] out string? error)
    {
        nanoseconds = 0;
        var negative = text.StartsWith('-');
        var rest = negative || text.StartsWith('+') ? text.AsSpan(1) : text;
        if (rest is "0")
        {
            error = null;
            return true;
        }
        if (!TrySum(rest, text, out var sum, out error))
        {
            return false;
        }

        if (!negative && sum > long.MaxValue)
        {
            error = Invalid(text);
            return false;
        }
        nanoseconds = unchecked(negative ? -(long)sum : (long)sum);
        return true;
    }

    /// <summary>Formats a duration like Go: <c>24h0m0s</c>, <c>1.5s</c>, <c>250ms</c>, <c>0s</c>.</summary>
    internal static string Format(long nanoseconds) => GoDurationText.Format(nanoseconds);

    private static bool TrySum(ReadOnlySpan<char> rest, string text, out ulong sum, [NotNullWhen(false)] out string? error)
    {
        sum = 0;
        error = rest.IsEmpty ? Invalid(text) : null;
        while (error is null && !rest.IsEmpty)
        {
            var part = GoDurationPart.Read(ref rest);
            error = ErrorText(part, text);
            // The sum is at most twice 2^63, so it fits in 64 bits.
            sum += part.Nanoseconds;
            if (sum > GoDurationPart.Limit)
            {
                error ??= Invalid(text);
            }
        }
        return error is null;
    }

    private static string? ErrorText(GoDurationPart part, string text) => part.Error switch
    {
        GoDurationError.None => null,
        GoDurationError.MissingUnit => $"time: missing unit in duration {GoDurationText.Quote(text)}",
        GoDurationError.UnknownUnit => $"time: unknown unit {GoDurationText.Quote(part.Unit)} in duration {GoDurationText.Quote(text)}",
        _ => Invalid(text),
    };

    private static string Invalid(string text) => $"time: invalid duration {GoDurationText.Quote(text)}";
}

internal enum GoDurationError
{
    None,
    Invalid,
    MissingUnit,
    UnknownUnit,
}

/// <summary>A number with its unit at the beginning of a duration.</summary>
internal readonly ref struct GoDurationPart
{
    /// <summary>The maximum of 2^63, which is valid only with a minus sign.</summary>
    internal const ulong Limit = 1UL << 63;

    private static readonly SearchValues<char> UnitEnd = SearchValues.Create(".0123456789");

    internal ulong Nanoseconds { get; private init; }

    internal ReadOnlySpan<char> Unit { get; private init; }

    internal GoDurationError Error { get; private init; }

    internal static GoDurationPart Read(scoped ref ReadOnlySpan<char> rest)
    {
        var digits = TakeDigits(ref rest);
        var fraction = default(ReadOnlySpan<char>);
        if (rest.StartsWith('.'))
        {
            rest = rest[1..];
            fraction = TakeDigits(ref rest);
        }
        if (digits.IsEmpty && fraction.IsEmpty || !TryWhole(digits, out var whole))
        {
            return new() { Error = GoDurationError.Invalid };
        }

        var unit = TakeUnit(ref rest);
        if (unit.IsEmpty)
        {
            return new() { Error = GoDurationError.MissingUnit };
        }

        return Scale(unit) is { } scale ? Multiply(whole, fraction, scale) : new() { Error = GoDurationError.UnknownUnit, Unit = unit };
    }

    private static GoDurationPart Multiply(ulong whole, ReadOnlySpan<char> fraction, ulong scale)
    {
        if (whole > Limit / scale)
        {
            return new() { Error = GoDurationError.Invalid };
        }

        var sum = whole * scale + Fraction(fraction, scale);
        return sum > Limit ? new() { Error = GoDurationError.Invalid } : new() { Nanoseconds = sum };
    }

    private static bool TryWhole(ReadOnlySpan<char> digits, out ulong value)
    {
        value = 0;
        foreach (var digit in digits)
        {
            if (value > Limit / 10)
            {
                return false;
            }

            value = value * 10 + (ulong)(digit - '0');
            if (value > Limit)
            {
                return false;
            }
        }
        return true;
    }

    /// <summary>
    /// Go: digits after about the 18th one are ignored, because they do not fit in 64 bits. The result is rounded toward zero.
    /// </summary>
    private static ulong Fraction(ReadOnlySpan<char> digits, ulong unit)
    {
        var value = 0UL;
        var scale = 1.0;
        foreach (var digit in digits)
        {
            var next = value * 10 + (ulong)(digit - '0');
            if (value > (Limit - 1) / 10 || next > Limit)
            {
                break;
            }

            value = next;
            scale *= 10;
        }
        return (ulong)(value * (unit / scale));
    }

    private static ulong? Scale(ReadOnlySpan<char> unit) => unit switch
    {
        "ns" => 1,
        "us" or "\u00B5s" or "\u03BCs" => GoDuration.Microsecond,
        "ms" => GoDuration.Millisecond,
        "s" => GoDuration.Second,
        "m" => GoDuration.Minute,
        "h" => GoDuration.Hour,
        _ => null,
    };

    private static ReadOnlySpan<char> TakeDigits(scoped ref ReadOnlySpan<char> rest)
    {
        var end = rest.IndexOfAnyExceptInRange('0', '9');
        return Take(ref rest, end);
    }

    private static ReadOnlySpan<char> TakeUnit(scoped ref ReadOnlySpan<char> rest)
    {
        var end = rest.IndexOfAny(UnitEnd);
        return Take(ref rest, end);
    }

    private static ReadOnlySpan<char> Take(scoped ref ReadOnlySpan<char> rest, int end)
    {
        var taken = end < 0 ? rest : rest[..end];
        rest = rest[taken.Length..];
        return taken;
    }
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
