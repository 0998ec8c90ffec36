using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

public sealed class CodeBlockTests
{
    [Fact]
    public void Block_HasItsSection_Language_Mark_AndFile() => Assert.Equal(
        [new("Run it", "go", "", "fakes/a.go", "a\n\n\tb\n"), new("Run it", "bash", "background", null, "# c\n")],
        CodeBlock.Parse("## Run it\n\nSave `fakes/a.go`:\n\n```go\na\n\n\tb\n```\n\nCall `a b`:\n\n```bash background\n# c\n```\n"));

    /// <summary>The tests of a page would pass if the reader missed a block, as it does one inside a list.</summary>
    [Fact]
    public void EachFenceOfTheManual_IsFound() => Assert.All(CommandPage.All, page => Assert.Equal(
        File.ReadLines(Repository.PathOf(page.Name)).Count(line => line.Trim() == "```"), CodeBlock.AllOf(page.Name).Count));
}
