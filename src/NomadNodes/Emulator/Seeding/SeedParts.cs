using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Joins the documents of one file to a seed. A loop in a shell saves its responses in this way, one after another.</summary>
internal static class SeedParts
{
    /// <summary>Joins the lists with the same name. Any other member can have only one value.</summary>
    /// <param name="documents">Seeds and saved output (<see cref="SavedOutput"/>).</param>
    /// <param name="errors">Receives the validation errors.</param>
    /// <returns>The seed, or null if there are errors.</returns>
    public static JsonDocument? Join(IReadOnlyList<JsonElement> documents, DocumentErrors errors)
    {
        var members = new OrderedDictionary<string, List<JsonElement>>(StringComparer.OrdinalIgnoreCase);
        for (var at = 0; at < documents.Count; at++)
        {
            using var converted = SavedOutput.ToSeed(documents[at]);
            if (Add(converted?.RootElement.Clone() ?? documents[at], members) is { } error)
            {
                errors.Add($"Document {at + 1} of {documents.Count}: {error}");
                return null;
            }
        }

        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            writer.WriteStartObject();
            foreach (var (name, values) in members)
            {
                writer.WritePropertyName(name);
                Write(writer, values);
            }

            writer.WriteEndObject();
        }

        return JsonDocument.Parse(buffer.WrittenMemory, CheckedJson.Tolerant);
    }

    /// <returns>The error, or null.</returns>
    private static string? Add(JsonElement seed, OrderedDictionary<string, List<JsonElement>> members)
    {
        if (seed.ValueKind != JsonValueKind.Object || CheckedJson.FindMember(seed, nameof(Node.Name)) is not null)
        {
            return "is neither a seed nor the saved output for nodes, node pools, jobs or allocations.";
        }

        if (CheckedJson.FindMember(seed, nameof(StateDocument.Index)) is { ValueKind: not JsonValueKind.Null })
        {
            return "is an exported state, which must be the only document.";
        }

        foreach (var member in seed.EnumerateObject().Where(member => member.Value.ValueKind != JsonValueKind.Null))
        {
            var (name, value) = (CheckedJson.NameOf(member), member.Value);
            if (name.Equals(SeedJobs.Job, StringComparison.OrdinalIgnoreCase))
            {
                name = nameof(StateDocument.Jobs);
                value = JsonElement.Parse([.. "[{\"Job\":"u8, .. Raw(value), .. "}]"u8], CheckedJson.Tolerant);
            }

            if (members.TryAdd(name, [value]))
            {
                continue;
            }

            var earlier = members[name];
            if (earlier[0].ValueKind == JsonValueKind.Array && value.ValueKind == JsonValueKind.Array)
            {
                earlier.Add(value);
            }
            else if (!Raw(earlier[0]).SequenceEqual(Raw(value)))
            {
                return $"{name} has another value in an earlier document. Only lists are joined, so keep one of the values.";
            }
        }

        return null;
    }

    private static void Write(Utf8JsonWriter writer, List<JsonElement> values)
    {
        if (values is [var only])
        {
            writer.WriteRawValue(Raw(only), skipInputValidation: true);
            return;
        }

        writer.WriteStartArray();
        foreach (var element in values.SelectMany(list => list.EnumerateArray()))
        {
            writer.WriteRawValue(Raw(element), skipInputValidation: true);
        }

        writer.WriteEndArray();
    }

    private static ReadOnlySpan<byte> Raw(JsonElement value) => JsonMarshal.GetRawUtf8Value(value);
}
