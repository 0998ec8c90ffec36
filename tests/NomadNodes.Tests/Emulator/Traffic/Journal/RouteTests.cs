using System.Net;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The journal has the route of each request, and rules and checks select by it.</summary>
public sealed class RouteTests : IAsyncLifetime
{
    private const string Node = $"/v1/node/{TroubledServer.Node}";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("/v1/nodes?prefix=a", "/v1/nodes")]
    [InlineData(Node, "/v1/node/:id")]
    [InlineData(Node + "/drain", "/v1/node/:id/drain")]
    [InlineData("/v1/node/drain", "/v1/node/:id")]
    [InlineData("/v1/node/pools", "/v1/node/pools")]
    [InlineData("/v1/node/pool/a%20b/nodes", "/v1/node/pool/:id/nodes")]
    [InlineData("/v1/job/a/periodic-1/allocations", "/v1/job/:id/allocations")]
    [InlineData("/v1/nothing", "")]
    public async Task Journal_HasTheRoute(string target, string expected)
    {
        await _server.GetAsync(target);

        Assert.Equal(expected, Assert.Single(await _server.JournalAsync()).GetProperty("Route").GetString());
    }

    [Fact]
    public void EachEndpoint_IsFoundByItsPath()
    {
        var names = new RouteNames(() => SharedPipeline.Endpoints);

        Assert.All(SharedPipeline.Endpoints.Select(endpoint => endpoint.Metadata.GetMetadata<GoRoute>()).OfType<GoRoute>(), route =>
            Assert.Equal(
                route.Template.Replace('{', ':').Replace("}", "", StringComparison.Ordinal),
                names.Of(route.Parameter is null ? route.Prefix : $"{route.Prefix}x{route.Suffix}")));
    }

    [Fact]
    public async Task RulesAndChecks_SelectByTheRoute()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/faults", """{"Route": "/v1/node/:id", "Status": 503}""");

        Assert.Equal(503, (await _server.GetAsync(Node)).Status);
        Assert.Equal(200, (await _server.GetAsync(Node + "/allocations")).Status);

        await _server.Control.SendOkAsync("GET", "/_emulator/requests/check?route=/v1/node/:id&count=1");
        var errors = await _server.Control.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/requests/check?route=/v1/jobs");
        Assert.StartsWith("Expected at least 1 request(s) of any method /v1/jobs,", errors[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET", "/_emulator/requests/count?route=/v1/node/*/drain", null)]
    [InlineData("PUT", "/_emulator/faults", """{"Route": "/v1/node/{id}/drain", "Status": 500}""")]
    public async Task UnknownRoute_IsRejected_WithTheRightOne(string method, string path, string? body) => Assert.EndsWith(
        "Did you mean /v1/node/:id/drain?",
        Assert.Single(await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, method, path, body)),
        StringComparison.Ordinal);

    [Fact]
    public async Task DroppedRequests_AreRuledOutByTheirRoute()
    {
        await using var small = await TestServer.StartAsync(settings => settings with { Journal = settings.Journal with { Capacity = 1 } });
        await small.SendAsync("GET", Node);
        await small.SendAsync("GET", "/v1/nodes");

        await small.SendOkAsync("GET", "/_emulator/requests/check?route=/v1/jobs&count=0");
        await small.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", "/_emulator/requests/check?route=/v1/node/:id&count=0");
    }
}
