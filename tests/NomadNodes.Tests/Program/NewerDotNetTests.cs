using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

/// <summary>A clone must build and run on a machine that has only a newer .NET, but prefer .NET 11.</summary>
public sealed class NewerDotNetTests
{
    private static readonly JsonDocumentOptions WithComments = new() { CommentHandling = JsonCommentHandling.Skip };

    [Fact]
    public void Sdk_RollsForward() => Assert.Equal("major", RollForwardOf(Repository.PathOf("global.json"), "sdk"));

    [Theory]
    [InlineData("nomadnodes")]
    [InlineData("NomadNodes.Tests")]
    public void Runtime_RollsForward(string program) =>
        Assert.Equal("Major", RollForwardOf(Path.Combine(AppContext.BaseDirectory, $"{program}.runtimeconfig.json"), "runtimeOptions"));

    private static string? RollForwardOf(string file, string section) =>
        (string?)JsonNode.Parse(File.ReadAllText(file), documentOptions: WithComments)![section]!["rollForward"];
}
