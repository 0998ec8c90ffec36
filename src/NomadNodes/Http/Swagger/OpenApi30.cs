using System.Text.Json.Nodes;

namespace NomadNodes.Http;

/// <summary>
/// Converts the API document from OpenAPI 3.1 to 3.0. With 3.1, Swagger UI processes the whole document whenever a user opens an
/// operation, which takes seconds. The document differs from 3.0 only in how it states types.
/// </summary>
internal static class OpenApi30
{
    public static void Convert(JsonNode document)
    {
        // The oldest Swagger UI that the library supports rejects 3.0.4.
        document["openapi"] = "3.0.3";
        ConvertTypes(document);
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
