using System.Buffers;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>
/// Writes records in their stored form, which is also what the serializer writes (<see cref="ModelJson"/>), but faster. The generated
/// methods of the records use it.
/// </summary>
internal static class StoredWriter
{
    // Deeper values could not be read again.
    private static readonly JsonWriterOptions Options = new() { MaxDepth = 64, SkipValidation = true };

    [ThreadStatic]
    private static (ArrayBufferWriter<byte> Buffer, Utf8JsonWriter Json)? _last;

    internal static byte[] Write<T>(T record, Action<Utf8JsonWriter, T> write)
    {
        var (buffer, json) = _last ?? Create();
        // An exception leaves an incomplete document behind, and so no writer for the next one.
        _last = null;
        write(json, record);
        json.Flush();
        var document = buffer.WrittenSpan.ToArray();
        buffer.ResetWrittenCount();
        json.Reset();
        _last = (buffer, json);
        return document;
    }

    internal static void Put(this Utf8JsonWriter json, string? text) => json.WriteStringValue(text);

    internal static void Put(this Utf8JsonWriter json, bool value) => json.WriteBooleanValue(value);

    internal static void Put(this Utf8JsonWriter json, bool? value) =>
        PutOrNull(json, value, static (json, value) => json.WriteBooleanValue(value));

    internal static void Put(this Utf8JsonWriter json, long value) => json.WriteNumberValue(value);

    internal static void Put(this Utf8JsonWriter json, long? value) =>
        PutOrNull(json, value, static (json, value) => json.WriteNumberValue(value));

    internal static void Put(this Utf8JsonWriter json, ulong value) => json.WriteNumberValue(value);

    internal static void Put(this Utf8JsonWriter json, ulong? value) =>
        PutOrNull(json, value, static (json, value) => json.WriteNumberValue(value));

    internal static void Put(this Utf8JsonWriter json, double value) => json.WriteNumberValue(value);

    internal static void Put(this Utf8JsonWriter json, double? value) =>
        PutOrNull(json, value, static (json, value) => json.WriteNumberValue(value));

    internal static void Put(this Utf8JsonWriter json, Timestamp time) => TimestampConverter.WriteTime(json, time);

    internal static void Put(this Utf8JsonWriter json, byte[]? bytes)
    {
        if (bytes is null)
        {
            json.WriteNullValue();
        }
        else
        {
            json.WriteBase64StringValue(bytes);
        }
    }

    internal static void Put(this Utf8JsonWriter json, AnyValue? value)
    {
        if (value is null)
        {
            json.WriteNullValue();
        }
        else
        {
            AnyValueConverter.WriteValue(json, value);
        }
    }

    internal static void PutList<T>(this Utf8JsonWriter json, IReadOnlyList<T>? list, Action<Utf8JsonWriter, T> write)
    {
        if (list is null)
        {
            json.WriteNullValue();
            return;
        }

        json.WriteStartArray();
        for (var i = 0; i < list.Count; i++)
        {
            write(json, list[i]);
        }

        json.WriteEndArray();
    }

    internal static void PutMap<T>(this Utf8JsonWriter json, IReadOnlyDictionary<string, T>? map, Action<Utf8JsonWriter, T> write)
    {
        if (map is null)
        {
            json.WriteNullValue();
            return;
        }

        json.WriteStartObject();
        foreach (var (name, value) in map)
        {
            json.WritePropertyName(name);
            write(json, value);
        }

        json.WriteEndObject();
    }

    private static void PutOrNull<T>(Utf8JsonWriter json, T? value, Action<Utf8JsonWriter, T> write)
        where T : struct
    {
        if (value is { } known)
        {
            write(json, known);
        }
        else
        {
            json.WriteNullValue();
        }
    }

    private static (ArrayBufferWriter<byte> Buffer, Utf8JsonWriter Json) Create()
    {
        var buffer = new ArrayBufferWriter<byte>(4096);
        return (buffer, new Utf8JsonWriter(buffer, Options));
    }
}
