using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests.FalsePasses;

public sealed class FalsePassPageTests
{
    [Fact]
    public void Tests_HaveEachLineOfThePage()
    {
        var source = Directory.GetFiles(Repository.PathOf("tests", "NomadNodes.Testing.Tests", "FalsePasses"), "*Tests.cs")
            .SelectMany(File.ReadLines)
            .Select(line => line.Trim())
            .ToHashSet();
        var lines = CodeBlock.AllOf("docs/false-passes.md", "csharp")
            .SelectMany(block => block.Lines)
            .Select(line => line.Split("//")[0].Trim())
            .ToList();

        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.Contains(line, source));
    }
}
