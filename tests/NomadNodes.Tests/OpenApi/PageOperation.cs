using System.Text.Json;
using System.Text.Json.Nodes;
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

    private static JsonNode Nodes => JsonObject.Create(Document)!;

    private static DemoPlan[] Plans { get; } = Document.GetProperty("x-demo-plans").Deserialize<DemoPlan[]>(JsonSerializerOptions.Web)!;

    public string Id => Json.GetProperty("operationId").GetString()!;

    public string Section => Json.GetProperty("tags")[0].GetString()!;

    public bool HasBody => Json.TryGetProperty("requestBody", out _);

    public string Note => Json.TryGetProperty("description", out var text) && text.GetString()!.Split("**On the demo:**") is [_, var note]
        ? note
        : "";

    public IEnumerable<string> Statuses => Json.GetProperty("responses").EnumerateObject().Select(response => response.Name);

    public ExampleRequest Example => ExampleRequest.Of(Nodes, Method, Template);

    public IReadOnlyList<PlannedStep> Steps => Plans.SingleOrDefault(plan => plan.Example == Example)?.Steps ?? [];
}
