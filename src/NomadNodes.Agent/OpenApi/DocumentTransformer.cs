using System.Reflection;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Fills the API document with the endpoints' descriptions of themselves.</summary>
internal sealed class DocumentTransformer(EndpointDataSource endpoints) : IOpenApiDocumentTransformer
{
    private const string Generated = "The program nomadnodes generates this document from its endpoints. Do not edit it.";

    public Task TransformAsync(OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken cancellationToken)
    {
        document.Info = new OpenApiInfo
        {
            Title = "NomadNodes",
            Version = "v1",
            Description = "Responds like the HTTP API of a Nomad cluster. A real server does not have the paths under /_emulator.",
            Extensions = new Dictionary<string, IOpenApiExtension> { ["x-generated"] = new JsonNodeExtension(Generated) },
        };
        // Without an address, the document is the same on every server, and clients use the one that they got it from.
        document.Servers = null;
        document.Tags = new HashSet<OpenApiTag>();
        document.Components = new OpenApiComponents { SecuritySchemes = TokenSchemes.All() };
        document.Security = TokenSchemes.OfNomad(document);
        var operations = new OperationMaker(document);
        foreach (var endpoint in endpoints.Endpoints.OfType<RouteEndpoint>())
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

        var isControl = endpoint.Metadata.GetMetadata<ControlEndpoint>() is not null;
        var result = ResultOf(endpoint.Metadata.GetMetadata<MethodInfo>()?.ReturnType);
        foreach (var method in EndpointDocSource.MethodsOf(endpoint))
        {
            var operation = new OperationSource(OperationId.Of(method, path), tag, doc, isControl, result);
            item.Operations!.Add(HttpMethod.Parse(method), operations.Make(operation));
        }
    }

    private static Type? ResultOf(Type? returned)
    {
        if (returned?.GenericTypeArguments is not [var argument])
        {
            return null;
        }

        var definition = returned.GetGenericTypeDefinition();
        return definition == typeof(ControlResult<>) || definition == typeof(JsonHttpResult<>) ? argument : ResultOf(argument);
    }
}
