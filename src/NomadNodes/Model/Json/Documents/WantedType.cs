using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;

namespace NomadNodes.Model;

/// <summary>Describes the type that a value in a document must have, with an example.</summary>
internal static partial class WantedType
{
    private const string Depth = " PowerShell's ConvertTo-Json writes such a string for a value that is too deep: add -Depth 100.";

    /// <summary>Gets the sentence for a path, with a space before it, or an empty string if any type is valid there.</summary>
    /// <param name="root">The type of the document.</param>
    /// <param name="path">The path in the serializer's exception.</param>
    /// <param name="document">The document.</param>
    public static string Advice(JsonTypeInfo root, string? path, JsonElement document)
    {
        var (type, value) = (root, document);
        JsonPropertyInfo? member = null;
        foreach (var step in JsonPath.Steps(path ?? ""))
        {
            member = SavedValues.FindMember(type, step);
            if ((member?.PropertyType ?? type.ElementType) is not { } next)
            {
                return "";
            }

            (type, value) = (type.Options.GetTypeInfo(next), Below(value, step));
        }

        return Advice(type, member, value);
    }

    /// <param name="member">The member that has the type, or null for an element.</param>
    /// <param name="value">The wrong value, if it is known.</param>
    private static string Advice(JsonTypeInfo type, JsonPropertyInfo? member, JsonElement value)
    {
        var takes = member?.AttributeProvider?.GetCustomAttributes(inherit: false).OfType<TakesAttribute>().FirstOrDefault();
        var wanted = takes is not null ? takes.Values
            : member is null || !SavedValues.IsDuration(member) ? Describe(type)
            : SavedValues.IsNanoseconds(member) ? "a duration, such as \"1h30m\", or a whole number of nanoseconds"
            : "a duration with its unit in quotes, such as \"60s\" or \"250ms\"";
        // A list of custom objects that is cut off has only the spaces between them.
        var isBlankList = type.Kind is JsonTypeInfoKind.Enumerable && TextOf(value) is ['"', .. var text, '"'] && text.Trim().Length == 0;
        return (wanted is null ? "" : $" Use {wanted}.") + (isBlankList ? Depth : DepthAdvice(value));
    }

    /// <summary>Gets a sentence, with a space before it, if a value has the texts that PowerShell writes for deep objects.</summary>
    public static string DepthAdvice(JsonElement value) => CutObject().IsMatch(TextOf(value)) ? Depth : "";

    private static string TextOf(JsonElement value) =>
        value.ValueKind is JsonValueKind.Undefined ? "" : Encoding.UTF8.GetString(JsonMarshal.GetRawUtf8Value(value));

    private static JsonElement Below(JsonElement value, string step) => value.ValueKind switch
    {
        JsonValueKind.Object => CheckedJson.FindMember(value, step) ?? default,
        JsonValueKind.Array when int.TryParse(step, CultureInfo.InvariantCulture, out var at) =>
            value.EnumerateArray().ElementAtOrDefault(at),
        _ => default,
    };

    private static string? Describe(JsonTypeInfo type)
    {
        var bare = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        var name = Type.GetTypeCode(bare) switch
        {
            TypeCode.String => "a string in quotes",
            TypeCode.Boolean => "a boolean without quotes",
            TypeCode.Byte => WholeNumber(byte.MinValue, byte.MaxValue),
            TypeCode.UInt16 => WholeNumber(ushort.MinValue, ushort.MaxValue),
            TypeCode.Int32 => WholeNumber(int.MinValue, int.MaxValue),
            TypeCode.UInt32 or TypeCode.UInt64 => "a whole number that is not negative",
            TypeCode.Int64 => "a whole number",
            TypeCode.Double => "a number",
            _ when IsTime(bare) => "a time in the form of RFC 3339",
            _ when bare == typeof(byte[]) => "a string in base64",
            _ when IsTextMap(bare) => "an object whose values are strings",
            _ when type.Kind is JsonTypeInfoKind.Enumerable => "a list",
            _ when type.Kind is not JsonTypeInfoKind.None => "an object",
            _ => null,
        };
        return name is null ? null : $"{name}, such as {Example(type)}";
    }

    private static string Example(JsonTypeInfo type)
    {
        var bare = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        return Type.GetTypeCode(bare) switch
        {
            TypeCode.String => "\"web\"",
            TypeCode.Boolean => "true",
            // Most of these numbers are shares between 0 and 1.
            TypeCode.Double => "0.5",
            not TypeCode.Object => "64",
            _ when IsTime(bare) => "\"2026-01-31T12:00:00Z\"",
            _ when bare == typeof(byte[]) => "\"aGk=\"",
            _ when IsTextMap(bare) => "{\"rack\": \"7\"}",
            _ when type.Kind is JsonTypeInfoKind.Enumerable => $"[{Example(type.Options.GetTypeInfo(type.ElementType!))}]",
            _ when type.Kind is JsonTypeInfoKind.Dictionary => $"{{\"name\": {Example(type.Options.GetTypeInfo(type.ElementType!))}}}",
            _ => type.Properties is [var first, ..] ? $"{{\"{first.Name}\": …}}" : "{}",
        };
    }

    private static string WholeNumber(long min, long max) =>
        string.Create(CultureInfo.InvariantCulture, $"a whole number from {min} to {max}");

    private static bool IsTime(Type type) => type == typeof(Timestamp) || type == typeof(DateTimeOffset);

    private static bool IsTextMap(Type type) => type.IsAssignableTo(typeof(IReadOnlyDictionary<string, string>));

    [GeneratedRegex("""["](?:System\.Collections\.|System\.Object\[\]|@\{)""")]
    private static partial Regex CutObject();
}
