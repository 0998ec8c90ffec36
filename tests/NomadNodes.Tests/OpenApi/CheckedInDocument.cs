using System.Globalization;
using System.Text.Json;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>The copy of the API document that the library embeds.</summary>
internal static class CheckedInDocument
{
    public static string Path { get; } = Repository.PathOf("src", "NomadNodes", "Http", "OpenApi", "v1.json");

    public static JsonElement Root { get; } = JsonSerializer.Deserialize<JsonElement>(File.ReadAllBytes(Path));

    public static JsonElement Resolve(JsonElement part) => part.TryGetProperty("$ref", out var reference)
        ? reference.GetString()!.Split('/').Skip(1).Aggregate(Root, (outer, name) => outer.GetProperty(name))
        : part;

    /// <summary>Gets the ways in which a response differs from the description of its operation.</summary>
    /// <param name="mediaType">The media type without parameters, or null if the response has no body.</param>
    /// <param name="values">The JSON values of the body. A stream has several.</param>
    public static IEnumerable<string> Check(string method, string template, int status, string? mediaType, IEnumerable<JsonElement> values)
    {
        var responses = Root.GetProperty("paths").GetProperty(template).GetProperty(method.ToLowerInvariant()).GetProperty("responses");
        var errors =
            !responses.TryGetProperty(status.ToString(CultureInfo.InvariantCulture), out var response) ? ["the status is not described"]
            : mediaType is null ? []
            : !Resolve(response).TryGetProperty("content", out var content) || !content.TryGetProperty(mediaType, out var body)
                ? [$"{mediaType} is not described"]
            : values.SelectMany(value => new SchemaCheck(Root).Validate(value, body.GetProperty("schema")));
        return errors.Select(error => $"{method} {template} {status}: {error}");
    }
}
