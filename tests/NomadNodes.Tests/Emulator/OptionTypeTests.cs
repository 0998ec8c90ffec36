using System.Net;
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
        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", $"/_emulator/{path}", body);

        Assert.EndsWith(advice, Assert.Single(errors), StringComparison.Ordinal);
    }
}
