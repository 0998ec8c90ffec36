using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace NomadNodes.Model;

/// <summary>
/// Reads a block of a job. Earlier versions stored these blocks exactly as clients sent them, so a value can have a type that Nomad does
/// not know for the member. Such a value is left out, because the rest of the state must still open.
/// </summary>
internal sealed class SentBlockConverter<T> : JsonConverter<T>
    where T : class
{
    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        using var document = JsonDocument.ParseValue(ref reader);
        var type = options.GetTypeInfo<T>();
        try
        {
            if (!HasNullElement(document.RootElement))
            {
                return document.RootElement.Deserialize(type);
            }
        }
        catch (JsonException)
        {
            // The block is read in the slower way below.
        }

        return ReadWhatFits(JsonNode.Parse(document.RootElement.GetRawText(), documentOptions: CheckedJson.Tolerant), type);
    }

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, options.GetTypeInfo<T>());

    private static T? ReadWhatFits(JsonNode? node, JsonTypeInfo<T> type)
    {
        RemoveNullElements(node);
        while (true)
        {
            try
            {
                return node.Deserialize(type);
            }
            catch (JsonException error)
            {
                if (!Remove(node, error.Path ?? ""))
                {
                    return null;
                }
            }
        }
    }

    /// <returns>False: the path names nothing that could be removed.</returns>
    private static bool Remove(JsonNode? root, string path)
    {
        JsonNode? parent = null;
        var (at, last) = (root, "");
        foreach (var name in JsonPath.Steps(path))
        {
            (parent, last) = (at, name);
            at = parent switch
            {
                JsonObject map => map[last],
                JsonArray list when int.TryParse(last, out var index) && index < list.Count => list[index],
                _ => null,
            };
        }

        switch (parent)
        {
            case JsonObject map:
                return map.Remove(last);
            case JsonArray list when int.TryParse(last, out var index) && index < list.Count:
                list.RemoveAt(index);
                return true;
            default:
                return false;
        }
    }

    private static bool HasNullElement(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Array => element.EnumerateArray().Any(item => item.ValueKind == JsonValueKind.Null || HasNullElement(item)),
        JsonValueKind.Object => element.EnumerateObject().Any(member => HasNullElement(member.Value)),
        _ => false,
    };

    private static void RemoveNullElements(JsonNode? node)
    {
        for (var i = (node as JsonArray)?.Count - 1 ?? -1; i >= 0; i--)
        {
            if (node![i] is null)
            {
                ((JsonArray)node).RemoveAt(i);
            }
        }

        foreach (var item in node is JsonObject map ? map.Select(member => member.Value) : node as JsonArray ?? [])
        {
            RemoveNullElements(item);
        }
    }
}
