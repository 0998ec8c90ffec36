using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class OptionTypeTests(TestServer server) : IClassFixture<TestServer>
{
    [Theory]
    [InlineData("clusters/a", """{"Simulation": {"Seed": 1}}""", "Use \"auto\" or \"manual\".")]
    [InlineData("clusters/a", """{"Clock": {"Mode": true}}""", "Use \"real\" or \"scaled\" or \"manual\".")]
    [InlineData("reset", """{"Seed": {"Nodes": []}}""", "Use the name of a seed, such as \"demo\" or \"empty\".")]
    [InlineData("reset", """{"NomadVersion": 1.9}""", "Use a version in quotes, such as \"1.9\".")]
    public async Task OptionOfAWrongType_SaysWhatItTakes(string path, string body, string advice)
    {
        var (status, text) = await server.SendAsync("POST", $"/_emulator/{path}", body);

        Assert.Equal(HttpStatusCode.BadRequest, status);
        Assert.EndsWith(advice, (string?)JsonNode.Parse(text)!["Errors"]![0], StringComparison.Ordinal);
    }
}
