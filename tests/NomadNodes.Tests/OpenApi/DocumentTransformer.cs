using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;
using NomadNodes.Http;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Fills the API document with the endpoints' descriptions of themselves.</summary>
internal sealed class DocumentTransformer(IReadOnlyList<Endpoint> endpoints) : IOpenApiDocumentTransformer
{
    public Task TransformAsync(OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        document.Info = new OpenApiInfo
        {
            Title = "NomadNodes",
            Version = "v1",
            Description = "Responds like the HTTP API of a Nomad cluster. A real server does not have the paths under /_emulator.",
        };
        document.Tags = new HashSet<OpenApiTag>();
        var operations = new OperationMaker(document);
        foreach (var endpoint in endpoints.OfType<RouteEndpoint>())
        {
            Add(document, endpoint, operations);
        }

        return Task.CompletedTask;
    }

    private static void Add(OpenApiDocument document, RouteEndpoint endpoint, OperationMaker operations)
    {
        if (EndpointDocSource.DocOf(endpoint) is not { } doc)
        {
            return;
        }

        var tag = endpoint.Metadata.GetMetadata<ITagsMetadata>()?.Tags[0] ?? "Other";
        document.Tags!.Add(new OpenApiTag { Name = tag });
        var path = GoRouting.TemplateOf(endpoint);
        if (!document.Paths.TryGetValue(path, out var item))
        {
            item = new OpenApiPathItem { Operations = [] };
            document.Paths.Add(path, item);
        }

        foreach (var method in EndpointDocSource.MethodsOf(endpoint))
        {
            item.Operations!.Add(HttpMethod.Parse(method), operations.Make(OperationId.Of(method, path), doc, tag));
        }
    }
}
