using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The members JoinAfter and ReadyAfter of a request or of one of its nodes. Null stands for a missing member.</summary>
internal readonly record struct BootMembers(TimeSpan? JoinAfter, TimeSpan? ReadyAfter)
{
    public static readonly string[] Names = [nameof(JoinAfter), nameof(ReadyAfter)];

    private static readonly TimeSpan Longest = TimeSpan.FromDays(365);

    /// <param name="place">The position of the object in error messages, such as <c>Nodes[3].</c>, with the dot.</param>
    public static BootMembers Read(JsonElement element, string place, DocumentErrors errors) => element.ValueKind == JsonValueKind.Object
        ? new(ReadTime(element, nameof(JoinAfter), place, errors), ReadTime(element, nameof(ReadyAfter), place, errors))
        : default;

    /// <summary>Returns a node, or a list of nodes, without these members, which Nomad's nodes do not have.</summary>
    /// <remarks><paramref name="further"/>: other members to remove.</remarks>
    public static JsonElement Without(JsonElement nodes, params string[] further)
    {
        string[] names = [.. Names, .. further];
        var isList = nodes.ValueKind == JsonValueKind.Array;
        if (isList ? !nodes.EnumerateArray().Any(node => HasAny(node, names)) : !HasAny(nodes, names))
        {
            return nodes;
        }

        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            if (isList)
            {
                writer.WriteStartArray();
                nodes.EnumerateArray().ToList().ForEach(node => WriteOthers(writer, node, names));
                writer.WriteEndArray();
            }
            else
            {
                WriteOthers(writer, nodes, names);
            }
        }

        return JsonElement.Parse(buffer.WrittenSpan, CheckedJson.Tolerant);
    }

    /// <summary>Returns the times of a node with these members, or null if it does not boot.</summary>
    /// <param name="ofRequest">The members that apply where the node has none.</param>
    /// <param name="place">The position of the node in error messages, with the dot.</param>
    public BootTimes? TimesOf(Node node, BootMembers ofRequest, string place, DocumentErrors errors)
    {
        var (join, ready) = (JoinAfter ?? ofRequest.JoinAfter, ReadyAfter ?? ofRequest.ReadyAfter);
        if (join is null && ready is null)
        {
            return null;
        }

        if (node.Status is not ("" or NodeStatus.Ready))
        {
            errors.Add($"{place}Status: a machine with JoinAfter or ReadyAfter becomes ready. Use ready or leave it out.");
        }

        return new BootTimes(join ?? TimeSpan.Zero, ready ?? TimeSpan.Zero);
    }

    private static bool IsOneOf(JsonProperty member, string[] names) =>
        names.Contains(CheckedJson.NameOf(member), StringComparer.OrdinalIgnoreCase);

    private static bool HasAny(JsonElement node, string[] names) =>
        node.ValueKind == JsonValueKind.Object && node.EnumerateObject().Any(member => IsOneOf(member, names));

    private static void WriteOthers(Utf8JsonWriter writer, JsonElement node, string[] names)
    {
        var others = node.ValueKind == JsonValueKind.Object
            ? DocumentNode.ObjectOf(node.EnumerateObject().Where(member => !IsOneOf(member, names))).Span
            : JsonMarshal.GetRawUtf8Value(node);
        writer.WriteRawValue(others, skipInputValidation: true);
    }

    private static TimeSpan? ReadTime(JsonElement element, string name, string place, DocumentErrors errors)
    {
        if (CheckedJson.FindMember(element, name) is not { ValueKind: not JsonValueKind.Null } value)
        {
            return null;
        }

        // The serializer reports a text that is not valid as a JsonException, which becomes a validation error.
        if (value.ValueKind == JsonValueKind.String
            && DurationText.Parse(value.Deserialize<string>(ControlJson.Options)) is { } time
            && time <= Longest)
        {
            return time;
        }

        errors.Add($"{place}{name}: is not a duration between 0s and {Longest.TotalHours}h. Use a string such as \"90s\".");
        return null;
    }
}
