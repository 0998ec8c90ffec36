using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Model;

/// <summary>
/// Converts values as the <c>nomad</c> command prints them to the form of the HTTP API. The command writes null for a missing number, and
/// a duration as a text.
/// </summary>
internal static class SavedValues
{
    private const string Duration = "time.Duration";

    /// <summary>
    /// Copies a value as plain JSON, without comments and trailing commas. Values that cannot be converted do not change, so that the
    /// serializer reports them.
    /// </summary>
    public static ReadOnlySpan<byte> Convert(JsonElement element, JsonTypeInfo type)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            Write(writer, element, type);
        }

        return buffer.WrittenSpan;
    }

    /// <summary>Gets a member of a record. Letter case is ignored, as in the serializer.</summary>
    public static JsonPropertyInfo? FindMember(JsonTypeInfo type, string name) =>
        type.Properties.FirstOrDefault(member => member.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    public static bool IsDuration(JsonPropertyInfo member) => (member.AttributeProvider?.GetCustomAttributes(inherit: false) ?? [])
        .Any(attribute => attribute is DurationAttribute or GoTypeAttribute { Name: Duration or $"*{Duration}" });

    /// <summary>Gets whether a member is a duration that is kept as a number. Those of control calls are texts.</summary>
    public static bool IsNanoseconds(JsonPropertyInfo member) => member.PropertyType != typeof(string) && IsDuration(member);

    private static void Write(Utf8JsonWriter writer, JsonElement element, JsonTypeInfo? type)
    {
        switch (element.ValueKind)
        {
            case JsonValueKind.Object:
                writer.WriteStartObject();
                foreach (var member in element.EnumerateObject())
                {
                    WriteMember(writer, CheckedJson.NameOf(member), member.Value, type);
                }

                writer.WriteEndObject();
                break;
            case JsonValueKind.Array:
                writer.WriteStartArray();
                foreach (var item in element.EnumerateArray())
                {
                    Write(writer, item, type?.ElementType is { } itemType ? type.Options.GetTypeInfo(itemType) : null);
                }

                writer.WriteEndArray();
                break;
            default:
                writer.WriteRawValue(JsonMarshal.GetRawUtf8Value(element), skipInputValidation: true);
                break;
        }
    }

    private static void WriteMember(Utf8JsonWriter writer, string name, JsonElement value, JsonTypeInfo? owner)
    {
        var member = owner is null ? null : FindMember(owner, name);
        if (value.ValueKind == JsonValueKind.Null && member is { PropertyType.IsValueType: true })
        {
            return;
        }

        writer.WritePropertyName(name);
        if (value.ValueKind == JsonValueKind.String && member is not null && IsNanoseconds(member) && TryRead(value, out var nanoseconds))
        {
            writer.WriteNumberValue(nanoseconds);
        }
        else
        {
            Write(writer, value, (member?.PropertyType ?? owner?.ElementType) is { } type ? owner?.Options.GetTypeInfo(type) : null);
        }
    }

    // The command prints a duration of 0 as an empty text.
    private static bool TryRead(JsonElement text, out long nanoseconds)
    {
        nanoseconds = 0;
        try
        {
            return text.ValueEquals(""u8) || GoDuration.TryParse(text.GetString()!, out nanoseconds, out _);
        }
        catch (InvalidOperationException)
        {
            // JsonElement throws this exception for an escaped unpaired surrogate.
            return false;
        }
    }
}

/// <summary>Marks a duration in documents that has no <see cref="GoTypeAttribute"/> to say so.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class DurationAttribute : Attribute;
