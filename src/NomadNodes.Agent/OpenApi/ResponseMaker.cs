using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.OpenApi;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Makes the responses of operations. Errors and headers are references to components.</summary>
internal sealed class ResponseMaker
{
    private static readonly ResponseDoc Error = ResponseDoc.Error(400, "The request failed", "node not found") with { SharedAs = "Error" };

    private static readonly ResponseDoc ReadError = Error with { Headers = HeaderDoc.ReadMeta, SharedAs = "ErrorWithIndex" };

    private static readonly ResponseDoc ControlError = ControlDocs.Invalid("'x' is not a full node ID.") with { SharedAs = "ControlError" };

    private readonly OpenApiDocument _document;
    private readonly SchemaMaker _schemas;
    private readonly SortedDictionary<string, IOpenApiResponse> _responses = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, IOpenApiHeader> _headers = new(StringComparer.Ordinal);

    public ResponseMaker(OpenApiDocument document, SchemaMaker schemas)
    {
        (_document, _schemas) = (document, schemas);
        document.Components!.Responses = _responses;
        document.Components.Headers = _headers;
    }

    /// <summary>A document has one response for each status, so its description lists all cases.</summary>
    public OpenApiResponses Make(OperationSource source)
    {
        var responses = new OpenApiResponses();
        foreach (var cases in source.Doc.Responses.GroupBy(response => response.Status).OrderBy(cases => cases.Key))
        {
            responses[cases.Key.ToString(CultureInfo.InvariantCulture)] = ResponseOrReference([.. cases], source);
        }

        return responses;
    }

    private IOpenApiResponse ResponseOrReference(ResponseDoc[] cases, OperationSource source)
    {
        var isCommon = cases.All(one => one.SharedAs is not null && one.SharedAs == cases[0].SharedAs);
        if ((isCommon ? cases : FormOf(cases)) is not [{ SharedAs: { } name }, ..] shared)
        {
            return Response(cases, source);
        }

        if (!_responses.TryGetValue(name, out var component))
        {
            _responses[name] = component = Response(shared, source);
        }

        var reference = new OpenApiResponseReference(name, _document);
        if (Describe(cases) is var description && description != component.Description)
        {
            reference.Description = description;
        }

        return reference;
    }

    /// <summary>Gets the common form of errors that differ only in their text, or an empty array.</summary>
    private static ResponseDoc[] FormOf(ResponseDoc[] cases)
    {
        if (cases.All(IsErrorText))
        {
            var headers = HeadersOf(cases).ToList();
            return headers.Count == 0 ? [Error] : headers.SequenceEqual(ReadError.Headers) ? [ReadError] : [];
        }

        return cases.All(one => one.Example.Type == typeof(ErrorsResponse)) ? [ControlError] : [];
    }

    private OpenApiResponse Response(ResponseDoc[] cases, OperationSource source) => new()
    {
        Description = Describe(cases),
        Headers = HeadersOf(cases).ToDictionary(header => header.Name, IOpenApiHeader (header) => Header(header)),
        Content = cases.Where(one => one.ContentType.Length > 0).DistinctBy(one => one.ContentType)
            .ToDictionary(one => one.ContentType, IOpenApiMediaType (one) => Content(one, source)),
    };

    private OpenApiMediaType Content(ResponseDoc response, OperationSource source)
    {
        var example = response.Example;
        if (!response.ContentType.EndsWith("json", StringComparison.Ordinal))
        {
            return new() { Schema = new OpenApiSchema { Type = JsonSchemaType.String }, Example = JsonValue.Create(example.Json) };
        }

        // A response that repeats the request shares its schema, and a request cannot have Warnings.
        var schema = source.IsControl && (example.Type ?? source.Result) is { } type
            ? _schemas.OfControlResponse(
                type, hasWarnings: type == source.Result && source.Doc.Body is { } body && body.Example.Type != type)
            : _schemas.OfResponse(example, source.Id);
        var json = JsonNode.Parse(example.Json);
        return new() { Schema = schema, Example = source.IsControl ? json : AsOnLinux(json) };
    }

    // An example shows what a server with the default settings sends.
    private static JsonNode? AsOnLinux(JsonNode? json) => JsonNode.Parse(LinuxJson.Of(JsonSerializer.SerializeToUtf8Bytes(json)).Span);

    private OpenApiHeaderReference Header(HeaderDoc header)
    {
        _headers.TryAdd(header.Name, new OpenApiHeader
        {
            Description = header.Description,
            Schema = new OpenApiSchema { Type = JsonSchemaType.String },
            Example = JsonValue.Create(header.Example),
        });
        return new OpenApiHeaderReference(header.Name, _document);
    }

    private static IEnumerable<HeaderDoc> HeadersOf(ResponseDoc[] cases) =>
        cases.SelectMany(one => one.Headers).DistinctBy(header => header.Name);

    private static bool IsErrorText(ResponseDoc response) => response is { Status: >= 400, ContentType: ResponseDoc.PlainText };

    private static string Describe(ResponseDoc[] cases) => string.Join("\n", cases.Select(Describe));

    private static string Describe(ResponseDoc response)
    {
        var text = IsErrorText(response) ? response.Example.Json
            : response.Example.Type == typeof(ErrorsResponse) ? (string?)JsonNode.Parse(response.Example.Json)!["Errors"]![0]
            : null;
        return text is null ? response.Description : $"{response.Description}: `{text.Replace("\n", "⏎", StringComparison.Ordinal)}`";
    }
}
