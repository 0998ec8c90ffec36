using System.Buffers;
using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Model;

/// <summary>
/// Parses integers with <see cref="GoNumber"/>, and gives the error texts of Go's parsers. A text can contain placeholders for raw bytes
/// (<see cref="RawText"/>). After an error, the value is 0.
/// </summary>
internal static class GoInt
{
    /// <summary>Parses decimal digits with an optional sign as a 64-bit number.</summary>
    /// <param name="error">The error text, such as <c>strconv.Atoi: parsing "ten": invalid syntax</c>.</param>
    internal static bool TryAtoi(string text, out long value, [NotNullWhen(false)] out string? error) =>
        Succeeded(GoNumber.ParseDecimalInt(text), "Atoi", text, out value, out error);

    /// <summary>
    /// Parses a 64-bit number that can have a sign, underscores, and a prefix for the base (<c>0x</c>, <c>0b</c>, <c>0o</c> or <c>0</c>).
    /// </summary>
    /// <param name="error">The error text, such as <c>strconv.ParseInt: parsing "web": invalid syntax</c>.</param>
    internal static bool TryParseInt(string text, out long value, [NotNullWhen(false)] out string? error) =>
        Succeeded(GoNumber.ParseInt(text), "ParseInt", text, out value, out error);

    /// <summary>Parses decimal digits with an optional sign as a 32-bit number.</summary>
    internal static bool TryParseInt32(string text, out int value)
    {
        var (wide, error) = GoNumber.ParseDecimalInt(text);
        var fits = error is NumberError.None && wide is >= int.MinValue and <= int.MaxValue;
        value = fits ? (int)wide : 0;
        return fits;
    }

    /// <summary>Parses decimal digits without a sign as a 64-bit number.</summary>
    /// <param name="error">The error text, such as <c>strconv.ParseUint: parsing "x": invalid syntax</c>.</param>
    internal static bool TryParseUint(string text, out ulong value, [NotNullWhen(false)] out string? error) =>
        Succeeded(GoNumber.ParseDecimalUint(text), "ParseUint", text, out value, out error);

    private static bool Succeeded<T>(GoNumber<T> number, string function, string text, out T value, [NotNullWhen(false)] out string? error)
        where T : struct
    {
        value = number.Value;
        error = number.Error is NumberError.None ? null : GoNumber.Describe(function, text, number.Error);
        return error is null;
    }
}

/// <summary>Formats floating-point numbers like Nomad's codec.</summary>
internal static class GoFloatText
{
    private const int ShortestDigits = 32;

    /// <summary>
    /// Writes a number as ASCII and returns its length, at most 32. Numbers from 1e+21 on and below 1e-6 have an exponent with at least two
    /// digits.
    /// </summary>
    internal static int Format(double value, Span<byte> destination)
    {
        if (!double.IsFinite(value))
        {
            throw new ArgumentOutOfRangeException(nameof(value), value, "JSON has no infinity and no NaN.");
        }

        var length = 0;
        if (double.IsNegative(value))
        {
            destination[length++] = (byte)'-';
        }

        Span<byte> digits = stackalloc byte[ShortestDigits];
        var count = Digits(Math.Abs(value), digits, out var point);
        digits = digits[..count];
        var rest = destination[length..];
        // The decimal point comes after 'point' digits, which is 22 for 1e21 and -5 for 1e-6.
        return length + (point is > 21 or < -5 ? Exponent(digits, point - 1, rest) : Plain(digits, point, rest));
    }

    /// <summary>
    /// Gets the shortest decimal digits without zeros at the start and the end, and the number of digits before the decimal point.
    /// </summary>
    private static int Digits(double value, Span<byte> digits, out int point)
    {
        Span<byte> text = stackalloc byte[ShortestDigits];
        value.TryFormat(text, out var length, "R", CultureInfo.InvariantCulture);
        text = text[..length];
        var exponentAt = text.IndexOf((byte)'E');
        var exponent = exponentAt < 0
            ? 0
            : int.Parse(text[(exponentAt + 1)..], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture);
        var mantissa = exponentAt < 0 ? text : text[..exponentAt];
        var pointAt = mantissa.IndexOf((byte)'.');
        var count = Join(mantissa, pointAt, digits);
        point = (pointAt < 0 ? mantissa.Length : pointAt) + exponent;
        return Trim(digits, count, ref point);
    }

    private static int Join(ReadOnlySpan<byte> mantissa, int pointAt, Span<byte> digits)
    {
        if (pointAt < 0)
        {
            mantissa.CopyTo(digits);
            return mantissa.Length;
        }
        mantissa[..pointAt].CopyTo(digits);
        mantissa[(pointAt + 1)..].CopyTo(digits[pointAt..]);
        return mantissa.Length - 1;
    }

    private static int Trim(Span<byte> digits, int count, ref int point)
    {
        var zeros = digits[..count].IndexOfAnyExcept((byte)'0');
        if (zeros < 0)
        {
            point = 1;
            return 1;
        }
        digits[zeros..count].CopyTo(digits);
        point -= zeros;
        return digits[..(count - zeros)].TrimEnd((byte)'0').Length;
    }

    private static int Plain(ReadOnlySpan<byte> digits, int point, Span<byte> destination)
    {
        if (point <= 0)
        {
            "0."u8.CopyTo(destination);
            destination.Slice(2, -point).Fill((byte)'0');
            digits.CopyTo(destination[(2 - point)..]);
            return 2 - point + digits.Length;
        }
        if (digits.Length > point)
        {
            digits[..point].CopyTo(destination);
            destination[point] = (byte)'.';
            digits[point..].CopyTo(destination[(point + 1)..]);
            return digits.Length + 1;
        }
        digits.CopyTo(destination);
        destination[digits.Length..point].Fill((byte)'0');
        ".0"u8.CopyTo(destination[point..]);
        return point + 2;
    }

    private static int Exponent(ReadOnlySpan<byte> digits, int exponent, Span<byte> destination)
    {
        var length = 1;
        destination[0] = digits[0];
        if (digits.Length > 1)
        {
            destination[length++] = (byte)'.';
            digits[1..].CopyTo(destination[length..]);
            length += digits.Length - 1;
        }
        destination[length++] = (byte)'e';
        destination[length++] = (byte)(exponent < 0 ? '-' : '+');
        Utf8Formatter.TryFormat(Math.Abs(exponent), destination[length..], out var written, new('D', 2));
        return length + written;
    }
}

/// <summary>Parses booleans like Go, with the error text of its parser.</summary>
internal static class GoBool
{
    /// <summary>Parses <c>1 t T TRUE true True</c> and <c>0 f F FALSE false False</c>.</summary>
    /// <param name="text">The text, which can contain placeholders for raw bytes (<see cref="RawText"/>).</param>
    /// <param name="value">The value, or false after an error.</param>
    /// <param name="error">The error text, such as <c>strconv.ParseBool: parsing "yes": invalid syntax</c>.</param>
    internal static bool TryParse(string text, out bool value, [NotNullWhen(false)] out string? error)
    {
        (value, var failure) = GoNumber.ParseBool(text);
        if (failure == NumberError.None)
        {
            error = null;
            return true;
        }
        error = GoNumber.Describe("ParseBool", text, failure);
        return false;
    }

    /// <summary>Gets whether the text means true. A missing or invalid text does not.</summary>
    internal static bool IsTrue(string? text) => GoNumber.ParseBool(text ?? "").Value;
}

/// <summary>
/// Escapes strings like Nomad's codec: quotes, backslashes and the five usual control characters have short escapes, and the others
/// <c>\u00xx</c>. <c>\u2028</c> and <c>\u2029</c> are escaped, too. Text that is not valid Unicode becomes <c>\ufffd</c>. All other
/// characters are UTF-8.
/// </summary>
internal static class GoString
{
    internal const int MaxBytesPerChar = 6;

    // The letters of the short escapes at the positions of the control characters (\b is 8), or 0 if there is none.
    private static ReadOnlySpan<byte> ShortEscapes => "\0\0\0\0\0\0\0\0btn\0fr"u8;

    /// <summary>Escapes a text and returns the number of bytes. The destination must be large enough for the longest result.</summary>
    internal static int Escape(ReadOnlySpan<char> text, Span<byte> destination)
    {
        var length = 0;
        while (true)
        {
            // Most texts are short, and SearchValues is slow in the first seconds of a process.
            var plain = 0;
            for (; plain < text.Length && text[plain] is >= ' ' and <= '\x7F' and not ('"' or '\\'); plain++)
            {
                destination[length++] = (byte)text[plain];
            }

            if (plain == text.Length)
            {
                return length;
            }

            text = text[plain..];
            length += One(ref text, destination[length..]);
        }
    }

    private static int One(ref ReadOnlySpan<char> text, Span<byte> destination)
    {
        var first = text[0];
        if (first is '\u2028' or '\u2029')
        {
            return Take(ref text, Unicode(first, destination));
        }

        if (first >= 0x80)
        {
            return Rune(ref text, destination);
        }

        if (first >= ' ')
        {
            return Take(ref text, Short((byte)first, destination));
        }

        var letter = first < ShortEscapes.Length ? ShortEscapes[first] : (byte)0;
        return Take(ref text, letter == 0 ? Unicode(first, destination) : Short(letter, destination));
    }

    private static int Rune(ref ReadOnlySpan<char> text, Span<byte> destination)
    {
        var status = System.Text.Rune.DecodeFromUtf16(text, out var rune, out var used);
        text = text[used..];
        return status == OperationStatus.Done ? rune.EncodeToUtf8(destination) : Unicode('\uFFFD', destination);
    }

    private static int Take(ref ReadOnlySpan<char> text, int written)
    {
        text = text[1..];
        return written;
    }

    private static int Short(byte letter, Span<byte> destination)
    {
        destination[0] = (byte)'\\';
        destination[1] = letter;
        return 2;
    }

    private static int Unicode(char value, Span<byte> destination)
    {
        var digits = "0123456789abcdef"u8;
        destination[0] = (byte)'\\';
        destination[1] = (byte)'u';
        for (var i = 0; i < 4; i++)
        {
            destination[2 + i] = digits[(value >> (12 - 4 * i)) & 15];
        }

        return 6;
    }
}
