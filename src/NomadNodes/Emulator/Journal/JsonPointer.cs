using System.Globalization;
using System.Text.Json;

namespace NomadNodes.Emulator.Journal;

/// <summary>
/// A JSON pointer (RFC 6901), such as <c>/Node/Meta/rack</c> or <c>/Nodes/0/ID</c>. The empty pointer refers to the whole document.
/// </summary>
internal sealed class JsonPointer
{
    private readonly string[] _steps;
    private readonly string _text;

    private JsonPointer(string text, string[] steps) => (_text, _steps) = (text, steps);

    /// <returns>The pointer, or null if the text is not valid.</returns>
    public static JsonPointer? Parse(string text)
    {
        if (text.Length == 0)
        {
            return new JsonPointer(text, []);
        }

        return text[0] == '/' && HasGoodEscapes(text) ? new JsonPointer(text, [.. text[1..].Split('/').Select(Unescape)]) : null;
    }

    /// <summary>Gets a string unchanged, and the JSON text of every other value.</summary>
    /// <exception cref="InvalidOperationException">The string contains an unpaired surrogate.</exception>
    public static string TextOf(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();

    /// <summary>Finds a field of an object. The exact name takes precedence over one in another letter case.</summary>
    public static JsonElement? FieldOrNull(JsonElement at, string name) =>
        at.TryGetProperty(name, out var member) ? member : InOtherCase(at, name);

    public IReadOnlyList<string> Steps => _steps;

    public JsonElement? FindOrNull(JsonElement root) => FindOrNull(root, _steps.Length);

    /// <summary>Gets the values on the way to the pointer's value, without the root and that value itself.</summary>
    public IEnumerable<JsonElement> ParentsIn(JsonElement root) =>
        Enumerable.Range(0, _steps.Length).Skip(1).Select(steps => FindOrNull(root, steps)).OfType<JsonElement>();

    public override string ToString() => _text.Length == 0 ? "a JSON value" : _text;

    private JsonElement? FindOrNull(JsonElement root, int steps)
    {
        var at = root;
        foreach (var step in _steps.AsSpan(0, steps))
        {
            if (Below(at, step) is not { } next)
            {
                return null;
            }

            at = next;
        }

        return at;
    }

    private static JsonElement? Below(JsonElement at, string step) => at.ValueKind switch
    {
        JsonValueKind.Object => FieldOrNull(at, step),
        JsonValueKind.Array => IndexOf(step) is { } index && index < at.GetArrayLength() ? at[index] : null,
        _ => null,
    };

    // Nomad: the names of members are not case-sensitive. .NET's clients send drainSpec for DrainSpec.
    private static JsonElement? InOtherCase(JsonElement at, string name) => at.EnumerateObject()
        .Where(member => member.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
        .Select(member => (JsonElement?)member.Value)
        .LastOrDefault();

    public static int? IndexOf(string step) =>
        int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index) && (step == "0" || step[0] != '0')
            ? index
            : null;

    private static bool HasGoodEscapes(string text)
    {
        for (var at = text.IndexOf('~'); at >= 0; at = text.IndexOf('~', at + 1))
        {
            if (at + 1 == text.Length || text[at + 1] is not ('0' or '1'))
            {
                return false;
            }
        }

        return true;
    }

    private static string Unescape(string step) =>
        step.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal);
}
