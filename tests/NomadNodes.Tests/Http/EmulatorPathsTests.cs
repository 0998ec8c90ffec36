using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Http;

namespace NomadNodes.Tests.Http;

public sealed class EmulatorPathsTests
{
    private static readonly EndpointRoutes Routes = Map(
        ("GET", "/_emulator/"),
        ("GET", "/_emulator/nodes"),
        ("PUT", "/_emulator/nodes"),
        ("POST", "/_emulator/nodes/scale"),
        ("GET", "/_emulator/node/{id}/"),
        ("PUT", "/_emulator/node/{id}/status"),
        ("POST", "/_emulator/x/{name}/restore"),
        ("GET", "/_emulator/x/all"),
        ("GET", "/openapi/v1.json"),
        ("GET", "/v1/nodes"));

    [Theory]
    [InlineData("GET", "/_emulator", "GET /_emulator/")]
    [InlineData("GET", "/_emulator/", "GET /_emulator/")]
    [InlineData("GET", "/_emulator/NODES", "GET /_emulator/nodes")]
    [InlineData("PUT", "/_emulator/nodes/", "PUT /_emulator/nodes")]
    [InlineData("POST", "/_emulator/nodes/scale", "POST /_emulator/nodes/scale")]
    [InlineData("GET", "/_emulator/node/a b", "GET /_emulator/node/{id}/ id=a b")]
    [InlineData("GET", "/_emulator/node/ä%", "GET /_emulator/node/{id}/ id=ä%")]
    [InlineData("PUT", "/_emulator/node/status/status", "PUT /_emulator/node/{id}/status id=status")]
    [InlineData("PUT", "/_emulator/Node/x/Status/", "PUT /_emulator/node/{id}/status id=x")]
    [InlineData("GET", "/_emulator/x/all", "GET /_emulator/x/all")]
    [InlineData("POST", "/_emulator/x/all/restore", "POST /_emulator/x/{name}/restore name=all")]
    [InlineData("GET", "/openapi/v1.json", "GET /openapi/v1.json")]
    [InlineData("GET", "/_emulator/node", null)]
    [InlineData("GET", "/_emulator/node/a/b", null)]
    [InlineData("GET", "/_emulator//nodes", null)]
    [InlineData("PUT", "/_emulator/node//status", null)]
    [InlineData("GET", "/_emulator/nodes/x", null)]
    [InlineData("GET", "/_emulator/nodes/scale/x", null)]
    [InlineData("GET", "/swagger/index.html", null)]
    public async Task Endpoint_IsFoundByPathAndMethod(string method, string path, string? expected)
    {
        var context = await RouteAsync(method, path);

        var found = context.GetEndpoint()?.DisplayName;

        Assert.Equal(
            expected,
            found is null ? null : string.Join(' ', [found, .. context.Request.RouteValues.Select(value => $"{value.Key}={value.Value}")]));
        Assert.Equal(200, context.Response.StatusCode);
    }

    [Theory]
    [InlineData("DELETE", "/_emulator/nodes", "GET, PUT")]
    [InlineData("get", "/_emulator/nodes", "GET, PUT")]
    [InlineData("HEAD", "/_emulator/nodes/scale", "POST")]
    public async Task OtherMethod_GetsTheMethodsThatThePathHas(string method, string path, string allowed)
    {
        var context = await RouteAsync(method, path);

        var endpoint = context.GetEndpoint()!;
        await endpoint.RequestDelegate!(context);

        Assert.Equal(405, context.Response.StatusCode);
        Assert.Equal(allowed, context.Response.Headers.Allow.ToString());
        Assert.NotNull(endpoint.Metadata.GetMetadata<Marker>());
    }

    private static async Task<HttpContext> RouteAsync(string method, string path)
    {
        var context = new DefaultHttpContext();
        (context.Request.Method, context.Request.Path) = (method, path);
        await new GoMux(_ => Task.CompletedTask, Routes, new RequestCounters(), ResponseHeaders.None).InvokeAsync(context);
        return context;
    }

    private static EndpointRoutes Map(params (string Method, string Path)[] endpoints)
    {
        using var services = new ServiceCollection().BuildServiceProvider();
        var routes = new EndpointRoutes(services);
        foreach (var (method, path) in endpoints)
        {
            routes.MapMethods(path, [method], _ => Task.CompletedTask).WithMetadata(new Marker()).WithDisplayName($"{method} {path}");
        }

        // The endpoints are made from the services at the first look.
        _ = routes.All;
        return routes;
    }

    private sealed class Marker;
}
