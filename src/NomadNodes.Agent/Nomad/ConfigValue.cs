using System.Globalization;
using NomadNodes.Filtering;
using NomadNodes.Hcl;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>Converts single values like HCL's decoder. Each method returns the text of the value and reports the first error.</summary>
internal static class ConfigValue
{
    /// <summary>HCL: a number or a boolean is converted to its text.</summary>
    public static string Text(HclNode node, string name, ref string? error)
    {
        if (node is HclLiteral literal)
        {
            return literal.Token.Value;
        }

        error ??= $"At {PositionOf(node)}: {name}: unknown type for string {GoTypeOf(node)}";
        return "";
    }

    /// <summary>HCL: true, false, 1 and 0 are valid, with or without quotes.</summary>
    public static string Switch(HclNode node, string name, ref string? error)
    {
        if (node is not HclLiteral { Token: { Kind: HclTokenKind.Bool or HclTokenKind.String or HclTokenKind.Number } token })
        {
            return Reject(node, name, ref error);
        }

        switch (token.Text.Replace("\"", "", StringComparison.Ordinal).ToLowerInvariant())
        {
            case "1" or "true":
                return "true";
            case "0" or "false":
                return "false";
            default:
                error ??= $"decodeBool: Unknown value for boolean: {token.Text}";
                return "";
        }
    }

    public static string Number(HclNode node, string name, ref string? error)
    {
        if (node is not HclLiteral { Token: { Kind: HclTokenKind.Number or HclTokenKind.String } token })
        {
            return Reject(node, name, ref error);
        }

        if (GoInt.TryParseInt(token.Value, out var number, out var reason))
        {
            return number.ToString(CultureInfo.InvariantCulture);
        }

        error ??= reason;
        return "";
    }

    public static string Fraction(HclNode node, string name, ref string? error)
    {
        if (node is not HclLiteral { Token: { Kind: HclTokenKind.Number or HclTokenKind.Float } token })
        {
            return Reject(node, name, ref error);
        }

        if (double.TryParse(token.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number))
        {
            return number.ToString(CultureInfo.InvariantCulture);
        }

        error ??= $"strconv.ParseFloat: parsing {GoText.Quote(token.Text)}: value out of range";
        return "";
    }

    /// <summary>HCL: the position of a block is the position of its first item.</summary>
    public static HclPosition PositionOf(HclNode node) => node is HclObject { Items: [var first, ..] } ? first.Position : node.Position;

    /// <summary>HCL: the decoder uses the type of the items in a block.</summary>
    public static string GoTypeOf(HclNode node) => node is HclObject ? "*ast.ObjectList" : node.GoType;

    private static string Reject(HclNode node, string name, ref string? error)
    {
        error ??= $"At {PositionOf(node)}: {name}: unknown type {GoTypeOf(node)}";
        return "";
    }
}
