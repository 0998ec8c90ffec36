using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using NomadNodes.Http;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Converts the description of an endpoint to an operation of the API document.</summary>
internal sealed class OperationMaker(OpenApiDocument document)
{
    private readonly SchemaMaker _schemas = new(document);

    public OpenApiOperation Make(string id, EndpointDoc doc, string tag) => new()
    {
        OperationId = id,
        Summary = doc.Summary,
        Description = doc.Description,
        Tags = new HashSet<OpenApiTagReference> { new(tag, document) },
        Parameters = [.. doc.Parameters.Select(Parameter)],
        RequestBody = doc.Body is null ? null : Body(doc.Body, id),
        Responses = Responses(doc.Responses, id),
    };

    private static OpenApiParameter Parameter(ParameterDoc parameter) => new()
    {
        Name = parameter.Name,
        In = Enum.Parse<ParameterLocation>(parameter.In, ignoreCase: true),
        Required = parameter.In == "path",
        Description = parameter.Description,
        Schema = new OpenApiSchema
        {
            Type = Enum.Parse<JsonSchemaType>(parameter.Type, ignoreCase: true),
            Format = parameter.Type == "integer" ? "int64" : null,
        },
        Example = Value(parameter),
    };

    private static JsonNode? Value(ParameterDoc parameter) =>
        parameter.Type == "string" ? JsonValue.Create(parameter.Example) : JsonNode.Parse(parameter.Example);

    private OpenApiRequestBody Body(BodyDoc body, string id) => new()
    {
        Description = body.Description,
        Required = body.Required,
        Content = new Dictionary<string, OpenApiMediaType>
        {
            [ResponseDoc.Json] = Json(body.Example, _schemas.OfRequest(body.Example, id)),
        },
    };

    /// <summary>
    /// Answers of one status are one response with several examples in its description: a document has one place for each status.
    /// </summary>
    private OpenApiResponses Responses(IReadOnlyList<ResponseDoc> answers, string id)
    {
        var responses = new OpenApiResponses();
        foreach (var group in answers.GroupBy(response => response.Status))
        {
            responses[group.Key.ToString(CultureInfo.InvariantCulture)] = Response([.. group], id);
        }

        return responses;
    }

    private OpenApiResponse Response(IReadOnlyList<ResponseDoc> answers, string id) => new()
    {
        Description = string.Join("\n", answers.Select(Describe)),
        Headers = answers[0].Headers.ToDictionary(header => header.Name, IOpenApiHeader (header) => Header(header)),
        Content = answers[0].ContentType.Length == 0 ? null : new Dictionary<string, OpenApiMediaType>
        {
            [answers[0].ContentType] = answers[0].ContentType == ResponseDoc.Json
                ? Json(answers[0].Example, _schemas.OfResponse(answers[0].Example, id))
                : Text(answers[0].Example.Json),
        },
    };

    private static string Describe(ResponseDoc response) =>
        response.ContentType == ResponseDoc.PlainText
            ? $"{response.Description}: `{response.Example.Json.Replace("\n", "⏎", StringComparison.Ordinal)}`"
            : response.Description;

    private static OpenApiHeader Header(HeaderDoc header) => new()
    {
        Description = header.Description,
        Schema = new OpenApiSchema { Type = JsonSchemaType.String },
        Example = JsonValue.Create(header.Example),
    };

    private static OpenApiMediaType Json(Example example, IOpenApiSchema schema) =>
        new() { Schema = schema, Example = JsonNode.Parse(example.Json) };

    private static OpenApiMediaType Text(string example) =>
        new() { Schema = new OpenApiSchema { Type = JsonSchemaType.String }, Example = JsonValue.Create(example) };
}
