using System.Globalization;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Model;

/// <summary>Describes the type that a value in a document must have, with an example.</summary>
internal static class WantedType
{
    /// <summary>Gets the sentence for a path, with a space before it, or an empty string if any type is valid there.</summary>
    /// <param name="root">The type of the document.</param>
    /// <param name="path">The path in the serializer's exception.</param>
    public static string Advice(JsonTypeInfo root, string? path)
    {
        var type = root;
        JsonPropertyInfo? member = null;
        foreach (var step in JsonPath.Steps(path ?? ""))
        {
            member = SavedValues.FindMember(type, step);
            if ((member?.PropertyType ?? type.ElementType) is not { } next)
            {
                return "";
            }

            type = type.Options.GetTypeInfo(next);
        }

        var wanted = member is not null && SavedValues.IsDuration(member)
            ? "a duration, such as \"1h30m\", or a whole number of nanoseconds"
            : Describe(type);
        return wanted is null ? "" : $" Use {wanted}.";
    }

    private static string? Describe(JsonTypeInfo type)
    {
        var bare = Nullable.GetUnderlyingType(type.Type) ?? type.Type;
        var name = Type.GetTypeCode(bare) switch
        {
            TypeCode.String => "a text in quotes",
            TypeCode.Boolean => "a boolean without quotes",
            TypeCode.Byte => WholeNumber(byte.MinValue, byte.MaxValue),
            TypeCode.UInt16 => WholeNumber(ushort.MinValue, ushort.MaxValue),
            TypeCode.Int32 => WholeNumber(int.MinValue, int.MaxValue),
            TypeCode.UInt32 or TypeCode.UInt64 => "a whole number that is not negative",
            TypeCode.Int64 => "a whole number",
            TypeCode.Double => "a number",
            _ when IsTime(bare) => "a time in the form of RFC 3339",
            _ when bare == typeof(byte[]) => "a text in base64",
            _ when IsTextMap(bare) => "an object whose values are texts in quotes",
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
            TypeCode.Double => "1.5",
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
}
