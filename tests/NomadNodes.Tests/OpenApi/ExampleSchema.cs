using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace NomadNodes.Tests.OpenApi;

/// <summary>The schema that an example shows, for bodies without a declared type.</summary>
internal static class ExampleSchema
{
    // Their names are the user's or the machine's, not Nomad's.
    private static readonly HashSet<string> Maps =
        ["Details", "Dynamic", "Headers", "Labels", "Matches", "Meta", "Static", "Tags", "Tasks", "Truncations"];

    public static IOpenApiSchema Of(JsonNode? example) => example switch
    {
        JsonObject members => new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = members.ToDictionary(member => member.Key, member => OfMember(member.Key, member.Value)),
        },
        JsonArray elements =>
            new OpenApiSchema { Type = JsonSchemaType.Array, Items = elements.Count == 0 ? new OpenApiSchema() : Of(elements[0]) },
        JsonValue value => OfValue(value.GetValueKind(), value.ToJsonString()),
        _ => new OpenApiSchema(),
    };

    private static IOpenApiSchema OfMember(string name, JsonNode? value) =>
        value is JsonObject map && Maps.Contains(name)
            ? new OpenApiSchema { Type = JsonSchemaType.Object, AdditionalProperties = Of(map.FirstOrDefault().Value) }
            : Of(value);

    private static OpenApiSchema OfValue(JsonValueKind kind, string text) => kind switch
    {
        JsonValueKind.String => new() { Type = JsonSchemaType.String },
        JsonValueKind.True or JsonValueKind.False => new() { Type = JsonSchemaType.Boolean },
        _ => text.Contains('.', StringComparison.Ordinal)
            ? new() { Type = JsonSchemaType.Number, Format = "double" }
            : new() { Type = JsonSchemaType.Integer, Format = "int64" },
    };
}
