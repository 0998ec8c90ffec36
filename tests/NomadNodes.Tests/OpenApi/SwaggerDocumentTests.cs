using System.Text.Json;
using Microsoft.OpenApi;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>The view of the API document that the Swagger page shows.</summary>
public sealed class SwaggerDocumentTests
{
    [Fact]
    public void Sections_BeginWithNodesAndPools_AndHoldEveryOperation()
    {
        var sections = PageOperation.Document.GetProperty("tags").EnumerateArray().Select(tag => tag.GetProperty("name").GetString()!);

        Assert.Equal(["Nodes", "Node pools", "Control"], sections.Take(3));
        Assert.Equal(sections.ToHashSet(), PageOperation.All.Values.Select(operation => operation.Section).ToHashSet());
    }

    [Fact]
    public void EveryControlPath_IsNamedByASection() => Assert.DoesNotContain(
        PageOperation.All.Values.Select(operation => operation.Template),
        path => path.StartsWith("/_emulator", StringComparison.Ordinal) && SwaggerSections.FindByControlPath(path) is null);

    [Theory]
    [InlineData("GET", "/_emulator", "Control: server")]
    [InlineData("POST", "/_emulator/reset", "Control")]
    [InlineData("PUT", "/_emulator/clutter", "Control: nodes")]
    [InlineData("GET", "/_emulator/sweep/crash", "Control: faults")]
    [InlineData("POST", "/_emulator/requests/interrupt", "Control: faults")]
    [InlineData("GET", "/_emulator/requests/check", "Control: journal")]
    [InlineData("GET", "/_emulator/warnings", "Control: warnings")]
    public void ControlEndpoint_IsInItsSection_AndKeepsItsTagInTheDocument(string method, string path, string section)
    {
        var listed = CheckedInDocument.Root.GetProperty("paths").GetProperty(path).GetProperty(method.ToLowerInvariant());

        Assert.Equal(("Control", section), (listed.GetProperty("tags")[0].GetString(), PageOperation.All[$"{method} {path}"].Section));
    }

    [Fact]
    public void Volumes_KeepTheirTagInTheDocument_BecauseGeneratedClientsUseIt()
    {
        var listed = CheckedInDocument.Root.GetProperty("paths").GetProperty("/v1/volumes").GetProperty("get");

        Assert.Equal(("Empty", "Volumes"), (listed.GetProperty("tags")[0].GetString(), PageOperation.All["GET /v1/volumes"].Section));
    }

    [Fact]
    public void Write_AppearsOnce_AndNothingElseIsMissing()
    {
        var missing = CheckedInDocument.Root.GetProperty("paths").EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject().Select(one => (Method: one.Name.ToUpperInvariant(), Path: path.Name)))
            .Where(one => !PageOperation.All.ContainsKey($"{one.Method} {one.Path}"))
            .ToList();

        Assert.Contains(("POST", "/v1/node/{id}/drain"), missing);
        Assert.All(missing, one => Assert.True(one.Method == "POST" && PageOperation.All.ContainsKey($"PUT {one.Path}")));
        // PUT replaces the rules, and POST adds to them.
        Assert.Equal(
            ["/_emulator/faults"],
            PageOperation.All.Values.Where(one => one.Method == "POST" && PageOperation.All.ContainsKey($"PUT {one.Template}"))
                .Select(one => one.Template));
    }

    [Fact]
    public void View_IsValidOpenApi30()
    {
        var read = OpenApiDocument.Parse(PageOperation.Document.GetRawText()).Diagnostic!;

        Assert.Equal(OpenApiSpecVersion.OpenApi3_0, read.SpecificationVersion);
        Assert.Empty(read.Errors);
        // This reader accepts the type null of 3.1.
        Assert.DoesNotContain("\"type\":\"null\"", PageOperation.Document.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public void Error_HasItsOwnDescription_AndNotTheSharedExample()
    {
        var paths = PageOperation.Document.GetProperty("paths");
        var error = paths.GetProperty("/v1/node/pool/{id}").GetProperty("delete").GetProperty("responses").GetProperty("500");
        var responses = paths.EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject())
            .SelectMany(operation => operation.Value.GetProperty("responses").EnumerateObject());

        Assert.Contains("has nodes", error.GetProperty("description").GetString(), StringComparison.Ordinal);
        Assert.Equal("""{"text/plain":{"schema":{"type":"string"}}}""", error.GetProperty("content").GetRawText());
        Assert.DoesNotContain(responses, one => one.Value.TryGetProperty("$ref", out _) && one.Value.TryGetProperty("description", out _));
    }

    [Theory]
    [InlineData("DeviceAttribute", "String", """{"nullable":true,"type":"string"}""")]
    [InlineData("Node", "DrainStrategy", """{"oneOf":[{"$ref":"#/components/schemas/DrainStrategy"}],"nullable":true}""")]
    [InlineData(
        "NodePoolRequest", "NodeIdentityTTL", """{"format":"int64","nullable":true,"oneOf":[{"type":"integer"},{"type":"string"}]}""")]
    public void Schema_KeepsItsTypesAndNull(string name, string member, string schema) => Assert.Equal(
        schema,
        JsonSerializer.Serialize(
            PageOperation.Document.GetProperty("components").GetProperty("schemas").GetProperty(name).GetProperty("properties")
                .GetProperty(member)));

    [Fact]
    public void ListOfNodes_HasNoPrefilledParameter() => Assert.Equal("/v1/nodes", PageOperation.All["GET /v1/nodes"].Example.Target);

    [Fact]
    public async Task Library_ServesTheFilesOfThePage()
    {
        await using var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.Address };
        var page = await client.GetStringAsync("/swagger/index.html");

        Assert.Equal(SwaggerDocument.Json, await client.GetByteArrayAsync("/swagger/page.json"));
        Assert.Contains("/swagger/page.css", page, StringComparison.Ordinal);
        foreach (var file in Directory.GetFiles(Repository.PathOf("src", "NomadNodes", "Http", "Swagger", "Files")))
        {
            Assert.Equal(await File.ReadAllTextAsync(file), await client.GetStringAsync($"/swagger/{Path.GetFileName(file)}"));
        }
    }
}
