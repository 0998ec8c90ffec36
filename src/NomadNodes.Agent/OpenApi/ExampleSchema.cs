using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace NomadNodes.Cli.OpenApi;

/// <summary>The schema that an example shows, for bodies without a declared type.</summary>
internal static class ExampleSchema
{
    // Their names are the user's or the machine's, not Nomad's.
    private static readonly HashSet<string> Maps =
    [
        "DesiredTGUpdates", "Details", "Dynamic", "Headers", "Items", "Labels", "Matches", "Meta", "Static", "Tags",
        "Target", "TaskGroups", "Tasks", "Truncations", "VariableFlags",
    ];

    /// <param name="example">The value.</param>
    /// <param name="declared">Gets the schema of a member at any depth, or null to use what the example shows.</param>
    public static OpenApiSchema Of(JsonNode? example, Func<string, JsonNode?, IOpenApiSchema?>? declared = null) => example switch
    {
        JsonObject members => new OpenApiSchema
        {
            Type = JsonSchemaType.Object,
            Properties = members.ToDictionary(
                member => member.Key, member => declared?.Invoke(member.Key, member.Value) ?? OfMember(member.Key, member.Value, declared)),
        },
        JsonArray elements => new OpenApiSchema { Type = JsonSchemaType.Array, Items = Of(elements.FirstOrDefault(), declared) },
        JsonValue value => OfValue(value.GetValueKind(), value.ToJsonString()),
        _ => Any(),
    };

    /// <summary>
    /// The schema of any value. NSwag takes an empty schema for "never null", and allows null only for oneOf. A value must match exactly
    /// one choice, so the first excludes null.
    /// </summary>
    public static OpenApiSchema Any() => new() { OneOf = [new OpenApiSchema { Not = Null() }, Null()] };

    public static OpenApiSchema Null() => new() { Type = JsonSchemaType.Null };

    private static OpenApiSchema OfMember(string name, JsonNode? value, Func<string, JsonNode?, IOpenApiSchema?>? declared)
    {
        var schema = value is JsonObject map && Maps.Contains(name)
            ? new OpenApiSchema { Type = JsonSchemaType.Object, AdditionalProperties = OfMember("", map.FirstOrDefault().Value, declared) }
            : Of(value, declared);
        // Go writes null for a list, a map or a pointer to a struct that has no value.
        if (value is JsonObject or JsonArray)
        {
            schema.Type |= JsonSchemaType.Null;
        }

        return schema;
    }

    private static OpenApiSchema OfValue(JsonValueKind kind, string text) => kind switch
    {
        JsonValueKind.String => new() { Type = JsonSchemaType.String },
        JsonValueKind.True or JsonValueKind.False => new() { Type = JsonSchemaType.Boolean },
        _ => text.Contains('.', StringComparison.Ordinal)
            ? new() { Type = JsonSchemaType.Number, Format = "double" }
            : new() { Type = JsonSchemaType.Integer, Format = "int64" },
    };
}
