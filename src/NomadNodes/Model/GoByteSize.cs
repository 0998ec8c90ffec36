using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text.RegularExpressions;
using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Model;

/// <summary>Reads and writes a number of bytes with a unit, such as <c>1.5 MiB</c>, as Nomad does.</summary>
internal static partial class GoByteSize
{
    /// <summary>The prefixes of the units, from the first power of 1000 or 1024 to the sixth.</summary>
    private const string Prefixes = "kMGTPE";

    /// <summary>Formats a size in the largest decimal unit that it reaches.</summary>
    public static string Format(ulong bytes)
    {
        var digits = bytes.ToString(CultureInfo.InvariantCulture);
        var power = (digits.Length - 1) / 3;
        if (power == 0)
        {
            return $"{digits} B";
        }

        // Nomad: a size from 10 on is rounded twice, so 99,450 bytes are 100 kB, and 98,500 bytes are 98 kB.
        var exact = decimal.Parse(digits.Insert(digits.Length - (3 * power), "."), CultureInfo.InvariantCulture);
        var rounded = Math.Round(exact, 1, MidpointRounding.AwayFromZero);
        var shown = rounded < 10 ? rounded : Math.Round(rounded, MidpointRounding.ToEven);
        return string.Create(CultureInfo.InvariantCulture, $"{shown} {Prefixes[power - 1]}B");
    }

    /// <summary>Parses a size. Commas in the number and the letter case of the unit are ignored, and so is a fraction of a byte.</summary>
    /// <param name="bytes">The size, or 0 after an error.</param>
    public static bool TryParse(string text, out ulong bytes, [NotNullWhen(false)] out string? error)
    {
        bytes = 0;
        var unitText = text.AsSpan().TrimStart("0123456789.,");
        var numberText = text[..^unitText.Length].Replace(",", "", StringComparison.Ordinal);
        if (!double.TryParse(numberText, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
        {
            error = GoNumber.Describe("ParseFloat", numberText, NumberError.Syntax);
            return false;
        }

        var unit = unitText.Trim().ToString().ToLowerInvariant();
        if (BytesPer(unit) is not { } factor)
        {
            error = $"unhandled size name: {unit}";
            return false;
        }

        // Nomad: the product has the error of a floating-point number, so 2.01k is 2009 bytes.
        var size = number * factor;
        if (size >= ulong.MaxValue)
        {
            error = $"too large: {text}";
            return false;
        }

        (bytes, error) = ((ulong)size, null);
        return true;
    }

    private static double? BytesPer(string unit)
    {
        if (Unit().Match(unit) is not { Success: true, Groups: var parts })
        {
            return null;
        }

        var power = parts["prefix"].Success ? Prefixes.IndexOf(unit[0], StringComparison.OrdinalIgnoreCase) + 1 : 0;
        return Math.Pow(parts["binary"].Success ? 1024 : 1000, power);
    }

    [GeneratedRegex(@"\A((?<prefix>[kmgtpe])(?<binary>i)?)?b?\z")]
    private static partial Regex Unit();
}
