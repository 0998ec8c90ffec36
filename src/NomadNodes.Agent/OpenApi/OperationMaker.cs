using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using NomadNodes.Http;

namespace NomadNodes.Cli.OpenApi;

/// <summary>What an endpoint says about one of its operations.</summary>
/// <param name="IsControl">Whether it belongs to the control API.</param>
/// <param name="Result">The type of the response's body, if the handler declares one.</param>
internal sealed record OperationSource(string Id, string Tag, EndpointDoc Doc, bool IsControl, Type? Result);

/// <summary>Converts the description of an endpoint to an operation of the API document.</summary>
internal sealed class OperationMaker
{
    private readonly OpenApiDocument _document;
    private readonly SchemaMaker _schemas;
    private readonly ResponseMaker _responses;
    private readonly SortedDictionary<string, IOpenApiParameter> _parameters = new(StringComparer.Ordinal);

    public OperationMaker(OpenApiDocument document)
    {
        _document = document;
        _schemas = new SchemaMaker(document);
        _responses = new ResponseMaker(document, _schemas);
        document.Components!.Parameters = _parameters;
    }

    public OpenApiOperation Make(OperationSource source) => new()
    {
        OperationId = source.Id,
        Summary = source.Doc.Summary,
        Description = DescriptionLinks.Resolve(source.Doc.Text.Trim()),
        Tags = new HashSet<OpenApiTagReference> { new(source.Tag, _document) },
        Parameters = [.. source.Doc.Parameters.Select(ParameterOrReference)],
        RequestBody = source.Doc.Body is { } body ? Body(body, source.Id) : null,
        Responses = _responses.Make(source),
        Security = source.IsControl ? TokenSchemes.OfControl(_document) : null,
    };

    private IOpenApiParameter ParameterOrReference(ParameterDoc parameter)
    {
        if (parameter.SharedAs is not { } name)
        {
            return Parameter(parameter);
        }

        _parameters.TryAdd(name, Parameter(parameter));
        return new OpenApiParameterReference(name, _document);
    }

    private static OpenApiParameter Parameter(ParameterDoc parameter) => new()
    {
        Name = parameter.Name,
        In = Enum.Parse<ParameterLocation>(parameter.In, ignoreCase: true),
        Required = parameter.In == "path",
        Description = parameter.IsPrefilled || parameter.Type == "boolean"
            ? parameter.Description
            : $"{parameter.Description} Example: `{parameter.Example}`",
        Schema = new OpenApiSchema
        {
            Type = Enum.Parse<JsonSchemaType>(parameter.Type, ignoreCase: true),
            Format = parameter.Type == "integer" ? "int64" : null,
        },
        // Tools send every example. Those of index and filter would make a request block, or its result empty.
        Example = !parameter.IsPrefilled ? null
            : parameter.Type == "string" ? JsonValue.Create(parameter.Example)
            : JsonNode.Parse(parameter.Example),
    };

    private OpenApiRequestBody Body(BodyDoc body, string id) => new()
    {
        Description = body.Description,
        Required = body.Required,
        Content = new Dictionary<string, IOpenApiMediaType>
        {
            [ResponseDoc.Json] = new OpenApiMediaType
            {
                Schema = _schemas.OfRequest(body.Example, id),
                Example = JsonNode.Parse(body.Example.Json),
            },
        },
    };
}
