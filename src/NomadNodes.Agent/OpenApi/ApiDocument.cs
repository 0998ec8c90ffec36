using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NomadNodes.Http;

namespace NomadNodes.Cli.OpenApi;

/// <summary>Generates the API document from the endpoints when a client first requests it. The library only has a copy of it.</summary>
internal static class ApiDocument
{
    internal const string Name = "v1";

    public static IServiceCollection AddGeneratedApiDocument(this IServiceCollection services) =>
        services.AddOpenApi(Name, static options =>
        {
            // Nomad's handlers read their parameters and bodies by Go's rules, so their signatures do not describe them.
            options.ShouldInclude = static _ => false;
            options.AddDocumentTransformer<DocumentTransformer>();
        });

    /// <summary>Maps the document. MapOpenApi would generate it for each request, which takes half a second.</summary>
    public static void MapGeneratedApiDocument(this IEndpointRouteBuilder app)
    {
        var services = app.ServiceProvider;
        var json = new Lazy<Task<byte[]>>(() => Task.Run(() => GenerateAsync(services)));
        app.MapGet(
            OpenApiSetup.Document,
            async context => await TypedResults.Bytes(await json.Value, "application/json;charset=utf-8").ExecuteAsync(context));
    }

    private static async Task<byte[]> GenerateAsync(IServiceProvider services)
    {
        var document = await services.GetRequiredKeyedService<IOpenApiDocumentProvider>(Name).GetOpenApiDocumentAsync();
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        await document.SerializeAsync(new OpenApiJsonWriter(text), OpenApiSpecVersion.OpenApi3_1);
        return Encoding.UTF8.GetBytes(text.ToString());
    }
}
