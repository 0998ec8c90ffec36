using System.Text.Json.Nodes;

namespace NomadNodes.Http;

/// <summary>
/// Converts the API document from OpenAPI 3.1 to 3.0, which states types differently and ignores a description beside a reference.
/// With 3.1, Swagger UI processes the whole document whenever a user opens an operation, which takes seconds. This class is needed until
/// https://github.com/swagger-api/swagger-ui/issues/10748 is fixed.
/// </summary>
internal static class OpenApi30
{
    public static void Convert(JsonNode document)
    {
        // The oldest Swagger UI that the library supports rejects 3.0.4.
        document["openapi"] = "3.0.3";
        var operations = document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject());
        foreach (var (_, operation) in operations)
        {
            InlineDescribedReferences(operation!["responses"]!.AsObject(), document["components"]!["responses"]!);
        }

        ConvertTypes(document);
    }

    private static void InlineDescribedReferences(JsonObject responses, JsonNode shared)
    {
        foreach (var (status, response) in responses.ToList())
        {
            if ((string?)response!["$ref"] is not { } reference || (string?)response["description"] is not { } description)
            {
                continue;
            }

            var inlined = shared[reference.Split('/')[^1]]!.DeepClone();
            inlined["description"] = description;
            // The shared example is the text of another error.
            foreach (var (_, content) in inlined["content"]?.AsObject() ?? [])
            {
                content!.AsObject().Remove("example");
            }

            responses[status] = inlined;
        }
    }

    private static void ConvertTypes(JsonNode? node)
    {
        var children = node switch
        {
            JsonObject members => members.Where(member => member.Key != "example").Select(member => member.Value),
            JsonArray elements => elements,
            _ => [],
        };
        foreach (var child in children)
        {
            ConvertTypes(child);
        }

        if (node is JsonObject schema)
        {
            ConvertType(schema);
        }
    }

    private static void ConvertType(JsonObject schema)
    {
        if (schema["type"] is JsonArray types)
        {
            MoveNull(schema, types.RemoveAll(IsNull));
            schema.Remove("type");
            if (types is [var only])
            {
                schema["type"] = only!.DeepClone();
            }
            else
            {
                schema["oneOf"] = new JsonArray([.. types.Select(type => new JsonObject { ["type"] = type!.DeepClone() })]);
            }
        }
        else if (schema["oneOf"] is JsonArray and [{ } first, _] && IsNull(first["not"]?["type"]))
        {
            // "Not null, or null" is any value.
            schema.Remove("oneOf");
        }
        else if (schema["oneOf"] is JsonArray choices)
        {
            MoveNull(schema, choices.RemoveAll(choice => IsNull(choice!["type"])));
        }
    }

    private static void MoveNull(JsonObject schema, int removed)
    {
        if (removed > 0)
        {
            schema["nullable"] = true;
        }
    }

    private static bool IsNull(JsonNode? type) => type is JsonValue && (string?)type == "null";
}
