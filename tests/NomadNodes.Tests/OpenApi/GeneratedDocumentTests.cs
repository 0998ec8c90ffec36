using System.Net;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Cli.OpenApi;
using NomadNodes.Tests.Program;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.OpenApi;

/// <summary>The document that the program generates, against the copy that the library serves.</summary>
public sealed class GeneratedDocumentTests(ProgramHostTests.Factory program) : IClassFixture<ProgramHostTests.Factory>
{
    private const string Document = "/openapi/v1.json";

    private readonly HttpClient _client = program.CreateDefaultClient();

    [Fact]
    public async Task EmbeddedCopy_EqualsTheDocumentOfTheProgram()
    {
        await using var library = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = library.Address };
        var generated = await _client.GetStringAsync(Document);

        Assert.True(
            generated == await client.GetStringAsync(Document),
            $"The endpoints have changed, and {CheckedInDocument.Path} has not. Run build/renew.sh.");
    }

    // Without this test, the one above could compare the copy with itself.
    [Fact]
    public async Task Program_GeneratesTheDocument_Once()
    {
        var runs = 0;
        await using var counting = program.WithWebHostBuilder(host => host.ConfigureServices(services => services.Configure<OpenApiOptions>(
            ApiDocument.Name,
            options => options.AddDocumentTransformer((document, _, _) =>
            {
                document.Info.Title = $"run {Interlocked.Increment(ref runs)}";
                return Task.CompletedTask;
            }))));
        using var client = counting.CreateDefaultClient();

        var first = await Task.WhenAll(client.GetStringAsync(Document), client.GetStringAsync(Document));

        Assert.All([.. first, await client.GetStringAsync(Document)], json => Assert.Contains("\"run 1\"", json, StringComparison.Ordinal));
        Assert.Equal(1, runs);
    }

    [Theory]
    [InlineData("HEAD")]
    [InlineData("POST")]
    [InlineData("DELETE")]
    public async Task OtherMethod_IsNotAllowed(string method)
    {
        using var request = new HttpRequestMessage(HttpMethod.Parse(method), Document);

        using var response = await _client.SendAsync(request);

        Assert.Equal((HttpStatusCode.MethodNotAllowed, "GET"), (response.StatusCode, response.Content.Headers.Allow.Single()));
    }
}
