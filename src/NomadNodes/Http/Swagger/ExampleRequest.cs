using System.Text.Json.Nodes;

namespace NomadNodes.Http;

/// <summary>The request that "Try it out" fills in for an operation.</summary>
/// <param name="Method">The method in upper case.</param>
/// <param name="Target">The path and the query.</param>
/// <param name="Body">The JSON example, if the document has one.</param>
internal sealed record ExampleRequest(string Method, string Target, string? Body)
{
    public static ExampleRequest Of(JsonNode document, string method, string path)
    {
        var operation = document["paths"]![path]![method.ToLowerInvariant()]!;
        List<string> query = [];
        foreach (var listed in operation["parameters"]?.AsArray() ?? [])
        {
            var parameter = (string?)listed!["$ref"] is { } link ? document["components"]!["parameters"]![link.Split('/')[^1]]! : listed;
            if (parameter["example"] is not { } example)
            {
                continue;
            }

            var value = Uri.EscapeDataString(example.ToString());
            if ((string?)parameter["in"] == "path")
            {
                path = path.Replace($"{{{parameter["name"]}}}", value, StringComparison.Ordinal);
            }
            else
            {
                query.Add($"{parameter["name"]}={value}");
            }
        }

        var body = operation["requestBody"]?["content"]?[ResponseDoc.Json]?["example"]?.ToJsonString();
        return new(method, query.Count == 0 ? path : $"{path}?{string.Join('&', query)}", body);
    }
}
