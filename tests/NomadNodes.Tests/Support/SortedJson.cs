using System.Text.Json.Nodes;

namespace NomadNodes.Tests.Support;

internal static class SortedJson
{
    /// <summary>Returns a copy in which the members of each object are sorted by name.</summary>
    public static JsonNode? Of(JsonNode? value) => value switch
    {
        JsonObject members => new JsonObject(
            members.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => KeyValuePair.Create(one.Key, Of(one.Value)))),
        JsonArray items => new JsonArray([.. items.Select(Of)]),
        _ => value?.DeepClone(),
    };
}
