using System.Text.Json;

namespace NomadNodes.Emulator.Journal;

/// <summary>
/// Compares a part of a recorded body with a wanted JSON value. White space, the order of fields and the letter case of their names do not
/// matter.
/// </summary>
internal static class BodyComparison
{
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = JournalBody.Json.MaxDepth };

    /// <summary>Returns null if the result depends on a redacted value.</summary>
    public static bool? AreEqual(string recorded, string wanted)
    {
        try
        {
            using var recordedJson = JsonDocument.Parse(recorded, Options);
            using var wantedJson = JsonDocument.Parse(wanted, Options);
            return AreEqual(recordedJson.RootElement, wantedJson.RootElement);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            // The wanted string is not JSON, or a value has an unpaired surrogate or a huge exponent.
            return false;
        }
    }

    private static bool? AreEqual(JsonElement recorded, JsonElement wanted) => (recorded.ValueKind, wanted.ValueKind) switch
    {
        (JsonValueKind.Object, JsonValueKind.Object) => HaveEqualFields(recorded, wanted),
        (JsonValueKind.Array, JsonValueKind.Array) => HaveEqualElements(recorded, wanted),
        _ when JsonElement.DeepEquals(recorded, wanted) => true,
        _ => SecretBody.IsRedacted(recorded) ? null : false,
    };

    private static bool? HaveEqualFields(JsonElement recorded, JsonElement wanted)
    {
        var names = recorded.EnumerateObject().Select(field => field.Name).ToHashSet();
        var wantedNames = wanted.EnumerateObject().Select(field => field.Name).ToHashSet();
        return names.Count == wantedNames.Count && names.ToHashSet(StringComparer.OrdinalIgnoreCase).SetEquals(wantedNames)
            ? All(wantedNames.Select(name => AreEqual(JsonPointer.FieldOrNull(recorded, name)!.Value, wanted.GetProperty(name))))
            : false;
    }

    private static bool? HaveEqualElements(JsonElement recorded, JsonElement wanted) =>
        recorded.GetArrayLength() == wanted.GetArrayLength()
            ? All(recorded.EnumerateArray().Zip(wanted.EnumerateArray(), AreEqual))
            : false;

    // With this operator, false decides the result even beside null.
    private static bool? All(IEnumerable<bool?> results) => results.Aggregate((bool?)true, (all, result) => all & result);
}
