using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Seeding;

/// <summary>Reads the member Fill of a request or of its nodes.</summary>
internal static class FillMember
{
    public const string Name = "Fill";

    /// <summary>Returns null if the member is missing.</summary>
    /// <param name="place">The position of the object in error messages, such as <c>Nodes[3].</c>, with the dot.</param>
    public static bool? Read(JsonElement element, string place, DocumentErrors errors)
    {
        var kind = element.ValueKind == JsonValueKind.Object ? CheckedJson.FindMember(element, Name)?.ValueKind : null;
        if (kind is JsonValueKind.True or JsonValueKind.False)
        {
            return kind is JsonValueKind.True;
        }

        if (kind is not (null or JsonValueKind.Null))
        {
            errors.Add($"{place}{Name}: is not true or false.");
        }

        return null;
    }

    /// <summary>Returns for each node of a list whether it is filled.</summary>
    /// <param name="ofRequest">The value that applies where a node has none.</param>
    public static bool[] OfNodes(JsonElement list, bool ofRequest, DocumentErrors errors) =>
        [.. list.EnumerateArray().Select((element, i) => Read(element, $"Nodes[{i}].", errors) ?? ofRequest)];
}
