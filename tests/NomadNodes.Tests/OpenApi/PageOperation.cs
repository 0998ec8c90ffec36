using System.Text;
using System.Text.Json;
using NomadNodes.Http;

namespace NomadNodes.Tests.OpenApi;

/// <summary>An operation of the Swagger page, with the values that "Try it out" fills in.</summary>
internal sealed record PageOperation(string Method, string Template, JsonElement Json)
{
    public static JsonElement Document { get; } = JsonSerializer.Deserialize<JsonElement>(SwaggerDocument.Json);

    public static IReadOnlyDictionary<string, PageOperation> All { get; } = Document.GetProperty("paths").EnumerateObject()
        .SelectMany(path => path.Value.EnumerateObject()
            .Select(one => new PageOperation(one.Name.ToUpperInvariant(), path.Name, one.Value)))
        .ToDictionary(operation => $"{operation.Method} {operation.Template}");

    public string Id => Json.GetProperty("operationId").GetString()!;

    public string Section => Json.GetProperty("tags")[0].GetString()!;

    public string Note => Json.TryGetProperty("description", out var text) && text.GetString()!.Split("**On the demo:**") is [_, var note]
        ? note
        : "";

    public IEnumerable<string> Statuses => Json.GetProperty("responses").EnumerateObject().Select(response => response.Name);

    public string Target
    {
        get
        {
            var (path, query) = (Template, new List<string>());
            var parameters = Json.TryGetProperty("parameters", out var list) ? list.EnumerateArray().ToArray() : [];
            foreach (var parameter in parameters.Select(CheckedInDocument.Resolve).Where(one => one.TryGetProperty("example", out _)))
            {
                var (name, example) = (parameter.GetProperty("name").GetString(), parameter.GetProperty("example"));
                var value = Uri.EscapeDataString(example.ValueKind is JsonValueKind.String ? example.GetString()! : example.GetRawText());
                if (parameter.GetProperty("in").GetString() == "path")
                {
                    path = path.Replace($"{{{name}}}", value, StringComparison.Ordinal);
                }
                else
                {
                    query.Add($"{name}={value}");
                }
            }

            return query.Count == 0 ? path : $"{path}?{string.Join('&', query)}";
        }
    }

    // The document leaves out an example that is an empty object, and Swagger UI derives it from the schema.
    public string? Body => !Json.TryGetProperty("requestBody", out var body) ? null
        : body.GetProperty("content").GetProperty(ResponseDoc.Json).TryGetProperty("example", out var example) ? example.GetRawText()
        : "{}";

    /// <param name="edit">Changes the target and the body, as a user does who pastes an ID.</param>
    /// <param name="body">Replaces the example.</param>
    public HttpRequestMessage Request(Func<string, string> edit, string? body = null) => new(HttpMethod.Parse(Method), edit(Target))
    {
        Content = (body ?? Body) is { } text ? new StringContent(edit(text), Encoding.UTF8, ResponseDoc.Json) : null,
    };
}
