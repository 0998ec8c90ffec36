using System.Globalization;
using System.Text.Json;

namespace NomadNodes.Conformance.Scenarios;

/// <summary>A step of a recording. Its members depend on <see cref="Do"/>.</summary>
internal sealed class Step(int number, JsonElement source)
{
    public int Number => number;

    public string Do => Text("do");

    public string Method => TextOrNull("method") ?? "GET";

    public string Path => Text("path");

    public string? Body => TextOrNull("body");

    public string? Label => TextOrNull("as");

    /// <summary>The label of the watch or stream that this step is about.</summary>
    public string Subject => TextOrNull("watch") ?? Text("stream");

    public string Node => Text("node");

    public int Count => Json("count").GetInt32();

    public IReadOnlyList<string> Loose { get; } =
        source.TryGetProperty("loose", out var loose) ? [.. loose.EnumerateArray().Select(one => one.GetString()!)] : [];

    /// <summary>Gets the names of further headers of a stream that are compared.</summary>
    public IReadOnlyList<string> Keep { get; } =
        source.TryGetProperty("keep", out var keep) ? [.. keep.EnumerateArray().Select(one => one.GetString()!)] : [];

    public IReadOnlyDictionary<string, string> Headers { get; } =
        source.TryGetProperty("headers", out var headers) ? HeadersOf(headers) : new Dictionary<string, string>();

    public ResponseData? Response { get; } = source.TryGetProperty("answer", out var response) ? ResponseOf(response) : null;

    /// <summary>Everything but the recorded response, as JSON text.</summary>
    public string Input =>
        string.Join('\n', source.EnumerateObject().Where(one => one.Name != "answer").Select(one => one.Value.GetRawText()));

    public JsonElement Json(string name) =>
        source.TryGetProperty(name, out var value) ? value : throw new InvalidDataException($"step {number} ({Do}) has no {name}");

    public TimeSpan Seconds(string name, double otherwise) =>
        TimeSpan.FromSeconds(source.TryGetProperty(name, out var value) ? value.GetDouble() : otherwise);

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"step {number} {Method} {TextOrNull("path") ?? Subject}");

    private static Dictionary<string, string> HeadersOf(JsonElement headers) =>
        headers.EnumerateObject().ToDictionary(one => one.Name, one => one.Value.GetString()!, StringComparer.OrdinalIgnoreCase);

    private static ResponseData ResponseOf(JsonElement response) =>
        new(
            response.GetProperty("status").GetInt32(),
            HeadersOf(response.GetProperty("headers")),
            response.GetProperty("body").GetString()!);

    private string? TextOrNull(string name) => source.TryGetProperty(name, out var value) ? value.GetString() : null;

    private string Text(string name) => Json(name).GetString()!;
}
