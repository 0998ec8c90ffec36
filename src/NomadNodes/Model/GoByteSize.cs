using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using NomadNodes.Filtering;

namespace NomadNodes.Model;

/// <summary>Reads and formats a number of bytes as Nomad does: <c>1M</c>, <c>1.5 KiB</c>, <c>2.0 MB</c>.</summary>
internal static class GoByteSize
{
    private const string Prefixes = "kmgtpe";

    private static readonly string[] Units = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];

    /// <summary>Parses a size. Nomad: commas in the number and the letter case of the unit are ignored.</summary>
    /// <param name="error">Nomad's text if the size is not valid.</param>
    public static bool TryParse(string text, out ulong bytes, [NotNullWhen(false)] out string? error)
    {
        var end = text.TakeWhile(character => char.IsAsciiDigit(character) || character is '.' or ',').Count();
        var digits = text[..end].Replace(",", "", StringComparison.Ordinal);
        var unit = text[end..].Trim().ToLowerInvariant();
        (bytes, error) = (0, null);
        if (!double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
        {
            error = $"strconv.ParseFloat: parsing {GoText.Quote(digits)}: invalid syntax";
        }
        else if (FactorOf(unit) is not { } factor)
        {
            error = $"unhandled size name: {unit}";
        }
        else if (number * factor >= ulong.MaxValue)
        {
            error = $"too large: {text}";
        }
        else
        {
            bytes = (ulong)(number * factor);
        }

        return error is null;
    }

    /// <summary>Formats a size. Nomad: it is rounded to one decimal, and from 10 on, that result is rounded to a whole number.</summary>
    public static string Format(ulong bytes)
    {
        var power = (bytes.ToString(CultureInfo.InvariantCulture).Length - 1) / 3;
        var number = Math.Floor((bytes / Math.Pow(1000, power) * 10) + 0.5) / 10;
        return power > 0 && number < 10
            ? string.Create(CultureInfo.InvariantCulture, $"{number:0.0} {Units[power]}")
            : string.Create(CultureInfo.InvariantCulture, $"{Math.Round(number, MidpointRounding.ToEven)} {Units[power]}");
    }

    private static double? FactorOf(string unit)
    {
        if (unit is "" or "b")
        {
            return 1;
        }

        return (Prefixes.IndexOf(unit[0], StringComparison.Ordinal) + 1, unit[1..]) switch
        {
            ( > 0 and var power, "" or "b") => Math.Pow(1000, power),
            ( > 0 and var power, "i" or "ib") => Math.Pow(1024, power),
            _ => null,
        };
    }
}
