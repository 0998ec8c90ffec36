using NomadNodes.Http;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Generates the API document from the endpoints when a client requests it. The library only has a copy of it.</summary>
internal static class ApiDocument
{
    public static IServiceCollection AddGeneratedApiDocument(this IServiceCollection services) => services.AddOpenApi(static options =>
    {
        // Nomad's handlers read their parameters and bodies by Go's rules, so their signatures do not describe them.
        options.ShouldInclude = static _ => false;
        options.AddDocumentTransformer<DocumentTransformer>();
    });

    public static void MapGeneratedApiDocument(this IEndpointRouteBuilder app) => app.MapOpenApi(OpenApiSetup.Document);
}
