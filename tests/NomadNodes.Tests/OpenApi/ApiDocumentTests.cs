using System.Text.Json;
using Microsoft.AspNetCore.Routing;
using Microsoft.OpenApi;
using NomadNodes.Emulator.Dashboard;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>Compares /openapi/v1.json with the routes of the server.</summary>
public sealed class ApiDocumentTests
{
    private static readonly JsonElement Document = CheckedInDocument.Root;

    [Fact]
    public async Task Document_HasExactlyTheEndpointsOfTheServer()
    {
        await using var server = await TestServer.StartAsync();
        var document = await ReadAsync(server);

        var said = document.Paths.SelectMany(path => path.Value.Operations!.Keys.Select(method => $"{method} {path.Key}"));
        var there = SharedPipeline.Endpoints.Where(IsOurs).SelectMany(EndpointNames);

        Assert.Equal(there.Order(StringComparer.Ordinal), said.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void EveryEndpoint_DescribesItself()
    {
        Assert.All(
            SharedPipeline.Endpoints.Where(IsOurs),
            endpoint => Assert.NotNull(EndpointDocSource.DocOf(endpoint)));
    }

    [Fact]
    public async Task EveryOperation_HasItsPathParametersAnExampleAndItsErrors()
    {
        await using var server = await TestServer.StartAsync();
        var document = await ReadAsync(server);

        Assert.All(Operations(document), one =>
        {
            var (path, operation) = one;
            Assert.NotEmpty(operation.Summary!);
            Assert.Equal(
                path.Contains('{', StringComparison.Ordinal),
                (operation.Parameters ?? []).Any(parameter => parameter.In == ParameterLocation.Path));
            // Some requests are always rejected, so they have only errors.
            Assert.NotEmpty(operation.Responses!);
            Assert.Contains(operation.Responses!.Keys, status => status[0] is '4' or '5' || status == "204");
            // The reader ignores an example that is an empty object.
            Assert.All(
                operation.Responses.Values.SelectMany(response => response.Content?.Values ?? []),
                content => Assert.True(
                    content.Example is not null
                    || (content.Schema is { Type: { } type, Properties: null or { Count: 0 } } && type.HasFlag(JsonSchemaType.Object))));
        });
    }

    [Fact]
    public async Task Reads_SayTheirHeaders()
    {
        await using var server = await TestServer.StartAsync();
        var list = (await ReadAsync(server)).Paths["/v1/nodes"].Operations![HttpMethod.Get];

        Assert.Equal(
            ["X-Nomad-Index", "X-Nomad-Knownleader", "X-Nomad-Lastcontact", "X-Nomad-Nexttoken"],
            list.Responses!["200"].Headers!.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task CommonParametersAndErrors_AreReferences()
    {
        await using var server = await TestServer.StartAsync();
        var list = (await ReadAsync(server)).Paths["/v1/nodes"].Operations![HttpMethod.Get];

        var reverse = Assert.IsType<OpenApiParameterReference>(list.Parameters!.Single(parameter => parameter.Name == "reverse"));
        Assert.Equal(JsonSchemaType.Boolean, reverse.Schema!.Type);
        Assert.All(
            list.Responses!.Where(response => response.Key != "200"),
            error => Assert.Equal(["text/plain"], Assert.IsType<OpenApiResponseReference>(error.Value).Content!.Keys));
    }

    [Fact]
    public async Task Tokens_AreOptionalSecuritySchemes()
    {
        await using var server = await TestServer.StartAsync();
        var document = await ReadAsync(server);
        static IEnumerable<string?> Names(IList<OpenApiSecurityRequirement>? security) =>
            security!.Select(one => one.Keys.Select(scheme => scheme.Name ?? scheme.Scheme).SingleOrDefault());

        Assert.Equal(["X-Nomad-Token", "bearer", null], Names(document.Security));
        Assert.Equal(["X-Emulator-Token", null], Names(document.Paths["/_emulator/reset"].Operations![HttpMethod.Post].Security));
        Assert.DoesNotContain(
            Operations(document).SelectMany(one => one.Operation.Parameters ?? []), one => one.In == ParameterLocation.Header);
    }

    [Fact]
    public void EveryOperation_HasAnIdOfItsOwn()
    {
        var ids = Operations().Select(operation => operation.GetProperty("operationId").GetString()).ToArray();

        Assert.Equal(ids.Distinct(), ids);
    }

    [Fact]
    public void EveryExample_FitsItsSchema()
    {
        var schema = new SchemaCheck(Document);
        var bodies = Operations()
            .SelectMany(operation => operation.GetProperty("responses").EnumerateObject()
                .Select(response => CheckedInDocument.Resolve(response.Value))
                .Concat(operation.TryGetProperty("requestBody", out var request) ? [request] : []))
            .SelectMany(body => body.TryGetProperty("content", out var content) ? content.EnumerateObject().Select(one => one.Value) : []);

        // An example that is null is left out.
        Assert.Empty(
            bodies.SelectMany(body =>
                body.TryGetProperty("example", out var example) ? schema.Validate(example, body.GetProperty("schema")) : []));
    }

    // A generated client can send only the members that the schema has.
    [Fact]
    public void ExampleOfARequest_HasOnlyDescribedMembers()
    {
        var schema = new SchemaCheck(Document) { RejectsOtherMembers = true };
        var bodies = Operations()
            .SelectMany(operation => operation.TryGetProperty("requestBody", out var request) ? [request] : Array.Empty<JsonElement>())
            .Select(request => request.GetProperty("content").GetProperty("application/json"))
            .Where(body => body.TryGetProperty("example", out _))
            .ToList();

        Assert.NotEmpty(bodies);
        Assert.Empty(bodies.SelectMany(body => schema.Validate(body.GetProperty("example"), body.GetProperty("schema"))));
    }

    [Theory]
    [InlineData("JobEvaluateRequest", "EvalOptions", """{"$ref":"#/components/schemas/EvalOptions"}""")]
    [InlineData("Node", "Meta", """{"type":["null","object"],"additionalProperties":{"type":"string"}}""")]
    [InlineData("Node", "CreateIndex", """{"type":"integer","format":"int64"}""")]
    [InlineData("Node", "Drain", """{"type":"boolean"}""")]
    [InlineData("Node", "DrainStrategy", """{"oneOf":[{"$ref":"#/components/schemas/DrainStrategy"},{"type":"null"}]}""")]
    [InlineData(
        "NodeListStub",
        "Drivers",
        """{"type":["null","object"],"additionalProperties":{"$ref":"#/components/schemas/DriverInfo"}}""")]
    [InlineData("DrainRequest", "DrainSpec", """{"oneOf":[{"$ref":"#/components/schemas/DrainSpecRequest"},{"type":"null"}]}""")]
    [InlineData("DeviceAttribute", "String", """{"type":["null","string"]}""")]
    [InlineData("NodePoolRequest", "NodeIdentityTTL", """{"type":["null","integer","string"],"format":"int64"}""")]
    [InlineData("JobPlanRequest", "Job", """{"oneOf":[{"$ref":"#/components/schemas/JobRequest"},{"type":"null"}]}""")]
    [InlineData("SchedulerWorkersRequest", "enabled_schedulers", """{"type":["null","array"],"items":{"type":"string"}}""")]
    [InlineData("RequestView", "Index", """{"type":["null","integer"],"format":"int64"}""")]
    [InlineData("IndexResponse", "Warnings", """{"type":"array","items":{"type":"string"}}""")]
    [InlineData("FleetPlan", "JoinAfter", """{"type":["null","string"]}""")]
    [InlineData("NodesRequest", "ReadyAfter", """{"type":["null","string"]}""")]
    [InlineData("NodeInput", "Fill", """{"type":["null","boolean"]}""")]
    [InlineData("NodeInput", "ExtraAttributes", """{"type":["null","object"],"additionalProperties":{"type":["null","string"]}}""")]
    [InlineData("PutDeploymentPromoteByIdRequest", "Groups", """{"type":"array","items":{"type":"string"}}""")]
    [InlineData("PutDeploymentAllocationHealthByIdRequest", "UnhealthyAllocationIDs", """{"type":"array","items":{"type":"string"}}""")]
    [InlineData("PostEmulatorSpellingRequest", "NodePool", """{"type":["null","object"]}""")]
    [InlineData("PostEmulatorSpellingRequest", "Job", """{"type":["null","object"]}""")]
    [InlineData("PostEmulatorSpellingRequest", "Token", """{"type":["null","object"]}""")]
    [InlineData("FleetPlan", "Pools", """{"type":"object","additionalProperties":{"type":"number","format":"double"}}""")]
    public void Schema_FollowsFromTheDeclaration(string name, string member, string schema) => Assert.Equal(
        schema,
        JsonSerializer.Serialize(
            Document.GetProperty("components").GetProperty("schemas").GetProperty(name).GetProperty("properties").GetProperty(member)));

    [Fact]
    public async Task ExportedState_FitsItsSchema()
    {
        await using var server = await TestServer.StartAsync(settings => TestServer.WithoutSimulation(settings) with { Seed = "demo" });
        using var client = new HttpClient { BaseAddress = server.Address };
        var state = JsonSerializer.Deserialize<JsonElement>(await client.GetStringAsync("/_emulator/state"));
        var schema = Document.GetProperty("components").GetProperty("schemas").GetProperty("StateDocument");

        Assert.Empty(new SchemaCheck(Document).Validate(state, schema));
    }

    [Fact]
    public async Task SwaggerPage_IsThere()
    {
        await using var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.Address };

        Assert.Contains("NomadNodes", await client.GetStringAsync("/swagger/index.html"));
    }

    private static IEnumerable<JsonElement> Operations() =>
        Document.GetProperty("paths")
            .EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject())
            .Select(operation => operation.Value);

    private static async Task<OpenApiDocument> ReadAsync(TestServer server)
    {
        using var client = new HttpClient { BaseAddress = server.Address };
        var read = OpenApiDocument.Parse(await client.GetStringAsync("/openapi/v1.json"));
        Assert.Empty(read.Diagnostic!.Errors);
        return read.Document!;
    }

    private static IEnumerable<(string Path, OpenApiOperation Operation)> Operations(OpenApiDocument document) =>
        document.Paths.SelectMany(path => path.Value.Operations!.Values.Select(operation => (path.Key, operation)));

    // Routes that reject the remaining methods are not endpoints.
    private static bool IsOurs(RouteEndpoint endpoint) =>
        EndpointDocSource.MethodsOf(endpoint).Count > 0
        && endpoint.Metadata.GetMetadata<DashboardEndpoint>() is null
        && !endpoint.RoutePattern.RawText!.Contains("openapi", StringComparison.Ordinal);

    private static IEnumerable<string> EndpointNames(RouteEndpoint endpoint) =>
        EndpointDocSource.MethodsOf(endpoint).Select(method => $"{method} {GoRouting.TemplateOf(endpoint)}");
}
