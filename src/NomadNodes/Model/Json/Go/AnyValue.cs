using System.Text.Json;
using System.Text.Json.Serialization;

namespace NomadNodes.Model;

/// <summary>A value of Go's type interface{}. Any JSON value is stored unchanged.</summary>
/// <param name="Value">
/// The value in the form of <see cref="AnyKind"/>: null, a <see cref="bool"/>, <see cref="double"/> or <see cref="string"/>, or a list or
/// dictionary of such values. If Go has an integer, it is a <see cref="long"/>.
/// </param>
[JsonConverter(typeof(AnyValueConverter))]
internal sealed record AnyValue(object? Value) : IWireForm
{
    /// <summary>The maximum depth of a stored value. It is limited, because writing and parsing it is recursive.</summary>
    public const int MaxDepth = 32;

    public void WriteTo(GoWriter w) => Write(w, Value);

    /// <summary>The member of that name, if this is an object and the member is one, too.</summary>
    public AnyValue? Map(string name) => Member(name) is IReadOnlyDictionary<string, object?> map ? new AnyValue(map) : null;

    /// <summary>The member of that name, if this is an object and the member is a list.</summary>
    public IReadOnlyList<object?>? List(string name) => Member(name) as IReadOnlyList<object?>;

    /// <summary>The member of that name; null if there is none, or this is not an object.</summary>
    public object? Member(string name) => (Value as IReadOnlyDictionary<string, object?>)?.GetValueOrDefault(name);

    public bool Equals(AnyValue? other) => other is not null && WireBytes.Of(this).AsSpan().SequenceEqual(WireBytes.Of(other));

    public override int GetHashCode() => WireBytes.Of(this).Length;

    private static void Write(GoWriter w, object? value)
    {
        switch (value)
        {
            case null:
                w.Null();
                break;
            case bool flag:
                w.Bool(flag);
                break;
            case long whole:
                w.Number(whole);
                break;
            case double number:
                w.Float(number);
                break;
            case string text:
                w.Text(text);
                break;
            case IReadOnlyDictionary<string, object?> map:
                WriteMap(w, map);
                break;
            case IReadOnlyList<object?> list:
                w.BeginArray();
                foreach (var item in list)
                {
                    Write(w, item);
                }

                w.EndArray();
                break;
            default:
                throw new InvalidOperationException($"{value.GetType()} is not a JSON value.");
        }
    }

    private static void WriteMap(GoWriter w, IReadOnlyDictionary<string, object?> map)
    {
        w.BeginObject();
        foreach (var (name, item) in map)
        {
            w.Name(name);
            Write(w, item);
        }

        w.EndObject();
    }
}

/// <summary>Converts the stored form of <see cref="AnyValue"/>.</summary>
internal sealed class AnyValueConverter : JsonConverter<AnyValue>
{
    public override AnyValue Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        new(ReadValue(ref reader));

    public override void Write(Utf8JsonWriter writer, AnyValue value, JsonSerializerOptions options) =>
        writer.WriteRawValue(WireBytes.Of(value), skipInputValidation: true);

    internal static object? ReadValue(ref Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.Null => null,
        JsonTokenType.True => true,
        JsonTokenType.False => false,
        JsonTokenType.Number => reader.TryGetInt64(out var whole) ? (object)whole : ReadFraction(ref reader),
        JsonTokenType.String => reader.GetString(),
        JsonTokenType.StartArray => ReadList(ref reader),
        JsonTokenType.StartObject => ReadMap(ref reader),
        _ => throw new JsonException(),
    };

    // Go also rejects a number that is out of the range of a double. As infinity, it could never be written again.
    private static double ReadFraction(ref Utf8JsonReader reader) =>
        reader.TryGetDouble(out var number) && double.IsFinite(number) ? number : throw new JsonException();

    private static List<object?> ReadList(ref Utf8JsonReader reader)
    {
        var list = new List<object?>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            list.Add(ReadValue(ref reader));
        }

        return list;
    }

    private static Dictionary<string, object?> ReadMap(ref Utf8JsonReader reader)
    {
        var map = new Dictionary<string, object?>(StringComparer.Ordinal);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!;
            reader.Read();
            map[name] = ReadValue(ref reader);
        }

        return map;
    }
}
