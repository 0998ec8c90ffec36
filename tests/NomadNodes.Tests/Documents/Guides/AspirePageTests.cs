using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>The C# examples of docs/aspire.md are parts of the sample that build/aspire-check.sh runs.</summary>
public sealed class AspirePageTests
{
    [Fact]
    public void Examples_AreInTheSample()
    {
        var examples = CodeBlock.AllOf("docs/aspire.md", "csharp").Select(block => WithoutIndentation(block.Lines));
        var appHost = ReadWithoutIndentation("samples/DrainService.AppHost/Program.cs");
        var test = ReadWithoutIndentation("samples/DrainService.AppHost.Tests/MaintenanceTests.cs");

        Assert.Collection(
            examples,
            example => Assert.Equal(appHost, example),
            example => Assert.Contains(example, test, StringComparison.Ordinal));
    }

    private static string ReadWithoutIndentation(string file) => WithoutIndentation(File.ReadLines(Repository.PathOf(file)));

    private static string WithoutIndentation(IEnumerable<string> lines) => string.Join('\n', lines.Select(line => line.TrimStart()));
}
