using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>The C# examples of docs/aspire.md are parts of the sample that build/aspire-check.sh runs.</summary>
public sealed class AspirePageTests
{
    [Fact]
    public void Examples_AreInTheSample()
    {
        var examples = ReadWithoutIndentation("docs/aspire.md").Split("```csharp\n")[1..].Select(rest => rest.Split("\n```")[0]);
        var appHost = ReadWithoutIndentation("samples/DrainService.AppHost/Program.cs");
        var test = ReadWithoutIndentation("samples/DrainService.AppHost.Tests/MaintenanceTests.cs");

        Assert.Collection(
            examples,
            example => Assert.Equal(appHost, example),
            example => Assert.Contains(example, test, StringComparison.Ordinal));
    }

    private static string ReadWithoutIndentation(string file) =>
        string.Join('\n', File.ReadLines(Repository.PathOf(file)).Select(line => line.TrimStart()));
}
