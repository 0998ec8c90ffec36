using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace NomadNodes.Http;

/// <summary>Maps the API document to /openapi/v1.json.</summary>
internal static class OpenApiSetup
{
    public const string Document = "/openapi/v1.json";

    // A copy of the program's document. The package that generates it would collide with those of a user's service.
    public const string Resource = "NomadNodes.OpenApi.v1.json";

    /// <summary>Maps the embedded document. An endpoint that the host maps to the same path takes precedence.</summary>
    public static void MapApiDocument(this IEndpointRouteBuilder app) => app.MapGet(Document, GetDocument).WithOrder(1);

    private static FileStreamHttpResult GetDocument() =>
        TypedResults.Stream(EmbeddedFiles.Open(Resource), "application/json; charset=utf-8");
}
