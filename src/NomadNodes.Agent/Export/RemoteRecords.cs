using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Cli.Export;

/// <summary>Reads the members of a cluster's responses. Versions of Nomad differ, so a missing member has its empty value.</summary>
internal static class RemoteRecords
{
    /// <summary>Gets the members that a server adds to each record.</summary>
    public static IReadOnlyList<string> Bookkeeping { get; } = ["CreateIndex", "ModifyIndex", "Hash"];

    public static string Text(this JsonNode? record, string member) =>
        record.Find(member) is JsonValue value && value.TryGetValue<string>(out var text) ? text : "";

    public static long Number(this JsonNode? record, string member) =>
        record.Find(member) is JsonValue value && value.TryGetValue<long>(out var number) ? number : 0;

    public static bool IsTrue(this JsonNode? record, string member) => record.Find(member)?.GetValueKind() is JsonValueKind.True;

    public static Timestamp Time(this JsonNode? record, string member) =>
        Timestamp.TryParse(record.Text(member), out var time) ? time : default;

    /// <summary>Gets the elements of a list, or the values of a map.</summary>
    public static IEnumerable<JsonNode> Items(this JsonNode? record, string member) => record.Find(member) switch
    {
        JsonArray list => list.OfType<JsonNode>(),
        JsonObject map => map.Select(entry => entry.Value).OfType<JsonNode>(),
        _ => [],
    };

    /// <param name="member">The member that has the ID of the job.</param>
    public static JobKey JobKeyIn(this JsonNode record, string member) => new(record.Text("Namespace"), record.Text(member));

    public static bool IsEmpty(this JsonNode? value) => value switch
    {
        null => true,
        JsonObject members => members.All(member => member.Value.IsEmpty()),
        JsonArray list => list.Count == 0,
        JsonValue scalar when scalar.TryGetValue<string>(out var text) => text.Length == 0,
        _ => value.ToJsonString() is "0" or "false",
    };

    public static JsonObject Without(this JsonObject record, IReadOnlyList<string> members) =>
        Copy(record.Where(member => !members.Contains(member.Key)));

    /// <summary>Copies those of the members that are not empty.</summary>
    public static JsonObject Only(this JsonObject record, string[] members) =>
        Copy(record.Where(member => members.Contains(member.Key) && !member.Value.IsEmpty()));

    private static JsonNode? Find(this JsonNode? record, string member) => (record as JsonObject)?[member];

    private static JsonObject Copy(IEnumerable<KeyValuePair<string, JsonNode?>> members) =>
        new(members.Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone())));
}
