using System.Globalization;
using NomadNodes.Filtering.Compilation;
using NomadNodes.Hcl;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// Converts a value of HCL to the type that the schema asks for. Each method throws a <see cref="ConfigTypeException"/> if the value does
/// not fit.
/// </summary>
internal static class ConfigTypes
{
    private const string NoList = "unknown slice type:";

    public static IReadOnlyList<HclItem> ToBlock(HclNode value, ConfigPath path) =>
        (value as HclObject)?.Items ?? throw Mismatch(value, $"{path.FromRoot}: not an object type for struct ({TypeOf(value)})");

    public static IReadOnlyList<HclItem> ToMap(HclNode value, ConfigPath path) =>
        (value as HclObject)?.Items ?? throw Mismatch(value, $"{path.FromRoot}: not an object type for map ({TypeOf(value)})");

    public static IReadOnlyList<HclItem> ToLabelledBlocks(HclNode value) =>
        (value as HclObject)?.Items ?? throw Mismatch(value, $"{NoList} {TypeOf(value)}");

    /// <summary>Nomad: a number or a boolean is also a text, in the spelling of the file.</summary>
    /// <param name="place">The path of the value in the error text.</param>
    public static string ToText(HclNode value, string place) =>
        (value as HclLiteral)?.Token.Value ?? throw Mismatch(value, $"{place}: unknown type for string {TypeOf(value)}");

    public static ConfigLeaf ToLeaf(HclNode value, ConfigKey key, ConfigPath path)
    {
        if (key.Kind is ConfigKind.Texts)
        {
            return ToList(value, path);
        }

        var token = (value as HclLiteral)?.Token;
        var text = (key.Kind, token?.Kind) switch
        {
            (ConfigKind.Text or ConfigKind.Duration, _) => ToText(value, path.FromRoot),
            (ConfigKind.Switch, HclTokenKind.Bool or HclTokenKind.Number or HclTokenKind.String) => ToSwitch(token!.Text),
            (ConfigKind.Number, HclTokenKind.Number or HclTokenKind.String) => ToNumber(token!.Value),
            (ConfigKind.Fraction, HclTokenKind.Number or HclTokenKind.Float) => ToFraction(token!.Value),
            _ => throw Mismatch(value, $"{path.FromRoot}: unknown type {TypeOf(value)}"),
        };
        return new ConfigLeaf(text, IsZero: !key.TakesZero && text is ("" or "0" or "false"));
    }

    private static ConfigLeaf ToList(HclNode value, ConfigPath path)
    {
        var list = value as HclList ?? throw Mismatch(value, $"{NoList} {TypeOf(value)}");
        var texts = list.Items.Select((element, index) => ToText(element, $"{path.FromRoot}[{index}]")).ToList();
        return new ConfigLeaf(string.Join(',', texts), IsZero: texts.Count == 0) { Items = texts };
    }

    // Nomad: unlike in a flag, "t" and "f" are not valid, and any letter case is.
    private static string ToSwitch(string written) => written.Trim('"').ToLowerInvariant() switch
    {
        "true" or "1" => "true",
        "false" or "0" => "false",
        _ => throw new ConfigTypeException($"decodeBool: Unknown value for boolean: {written}"),
    };

    private static string ToNumber(string text) =>
        GoInt.TryParseInt(text, out var number, out var error)
            ? number.ToString(CultureInfo.InvariantCulture)
            : throw new ConfigTypeException(error);

    private static string ToFraction(string text)
    {
        var (number, error) = GoFloat.Parse(text);
        return error is NumberError.None
            ? number.ToString(CultureInfo.InvariantCulture)
            : throw new ConfigTypeException(GoNumber.Describe("ParseFloat", text, error));
    }

    // Nomad: an error names the items of an object, and has the position of the first one.
    private static string TypeOf(HclNode value) => value is HclObject ? "*ast.ObjectList" : value.GoType;

    private static ConfigTypeException Mismatch(HclNode value, string cause)
    {
        var position = value is HclObject { Items: [var first, ..] } ? first.Position : value.Position;
        return new ConfigTypeException($"At {position}: {cause}");
    }
}

/// <summary>The exception that ends the reading of a file. <see cref="ConfigReader"/> returns its message in the error.</summary>
internal sealed class ConfigTypeException(string message) : Exception(message);
