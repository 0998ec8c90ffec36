using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// One side of a device's constraint. Nomad: values of different kinds, such as a size and a plain number, match no operator, not even
/// <c>!=</c>.
/// </summary>
internal abstract record DeviceValue
{
    private const NumberStyles NumberStyle = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;

    private static readonly Dictionary<string, (string Dimension, double Factor)> Units = ListUnits();

    internal static DeviceValue? Of(DeviceAttribute? attribute) => attribute switch
    {
        { String: { } text } => new Text(text),
        { Int: { } number } => Measure(number, attribute.Unit) with { AsVersion = number.ToString(CultureInfo.InvariantCulture) },
        { Float: { } number } => Measure(number, attribute.Unit),
        { Bool: { } flag } => new Flag(flag),
        _ => null,
    };

    /// <summary>Reads a literal, such as <c>2 GiB</c>, <c>1.5</c> or <c>true</c>.</summary>
    internal static DeviceValue Parse(string literal)
    {
        var numberEnd = literal.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        var unit = literal[numberEnd..].TrimStart();
        var digits = Units.ContainsKey(unit) ? literal[..numberEnd].TrimStart() : literal;
        if (double.TryParse(digits, NumberStyle, CultureInfo.InvariantCulture, out var number))
        {
            return Measure(number, unit);
        }

        return GoBool.TryParse(literal, out var flag, out _) ? new Flag(flag) : new Text(literal);
    }

    /// <remarks><paramref name="left"/> and <paramref name="right"/>: null if the device lacks the value.</remarks>
    internal static bool Holds(string operand, DeviceValue? left, DeviceValue? right, OperandCache patterns) => operand switch
    {
        "is_set" => left is not null,
        "is_not_set" => left is null,
        "" or "=" or "==" or "is" => Compare(left, right) is 0,
        "!=" or "not" => Compare(left, right) is < 0 or > 0 || (left is null) != (right is null),
        "<" => Compare(left, right) is < 0,
        "<=" => Compare(left, right) is <= 0,
        ">" => Compare(left, right) is > 0,
        ">=" => Compare(left, right) is >= 0,
        "version" or "semver" when left is Quantity number => Operators.Holds(operand, number.AsVersion, (right as Text)?.Value, patterns),
        _ => Operators.Holds(operand, (left as Text)?.Value, (right as Text)?.Value, patterns),
    };

    private static int? Compare(DeviceValue? left, DeviceValue? right) => (left, right) switch
    {
        (Quantity one, Quantity other) when one.Dimension == other.Dimension => one.Value.CompareTo(other.Value),
        (Text one, Text other) => string.CompareOrdinal(one.Value, other.Value),
        (Flag one, Flag other) => one.Value.CompareTo(other.Value),
        _ => null,
    };

    /// <summary>Nomad: an attribute with an unknown unit is a plain number.</summary>
    private static Quantity Measure(double number, string unit) =>
        Units.TryGetValue(unit, out var known) ? new Quantity(number * known.Factor, known.Dimension) : new Quantity(number, "");

    private static Dictionary<string, (string Dimension, double Factor)> ListUnits()
    {
        var units = new Dictionary<string, (string Dimension, double Factor)>
        {
            ["MHz"] = ("Hz", 1e6),
            ["GHz"] = ("Hz", 1e9),
            ["mW"] = ("mW", 1),
            ["W"] = ("mW", 1e3),
            ["kW"] = ("mW", 1e6),
            ["MW"] = ("mW", 1e9),
            ["GW"] = ("mW", 1e12),
        };
        foreach (var bytes in (string[])["B", "B/s"])
        {
            units[$"k{bytes}"] = (bytes, 1000);
            foreach (var (index, prefix) in "KMGTPE".Index())
            {
                units[$"{prefix}{bytes}"] = (bytes, Math.Pow(1000, index + 1));
                units[$"{prefix}i{bytes}"] = (bytes, Math.Pow(1024, index + 1));
            }
        }

        return units;
    }

    internal sealed record Text(string Value) : DeviceValue;

    private sealed record Flag(bool Value) : DeviceValue;

    /// <param name="Value">The number in the smallest unit.</param>
    /// <param name="Dimension">That unit, or an empty string.</param>
    /// <param name="AsVersion">The digits of an attribute that is an integer.</param>
    private sealed record Quantity(double Value, string Dimension, string? AsVersion = null) : DeviceValue;
}
