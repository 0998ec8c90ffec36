using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Documents.Guides.GuideShell;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Follows docs/other-languages.md, and the short examples of the README files.</summary>
public sealed class OtherLanguagesTests
{
    private static readonly string[] Readmes = ["README.md", "fixtures/python/README.md"];

    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => FollowAsync(RunsOf("other-languages.md", "sh test.sh"), "passed");

    [ToolsFact("node", "cp")]
    [Trait("Level", "Landing")]
    public Task JavaScript_Passes() => FollowAsync(RunsOf("../samples/javascript/README.md", "node --test"), "pass 1");

    [ToolsFact("pytest")]
    public async Task PythonTestsOfTheReadmeFiles_Pass()
    {
        using var directory = new AgentDirectory();
        var examples = Readmes.Select(page => CodeBlock.AllOf(page, "python")[0].Text);
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "test_readme.py"), string.Concat(examples));

        var (code, output) = await RunAsync(directory, "pytest -p pytest_nomadnodes");

        Assert.True(code == 0, output);
        Assert.Contains("2 passed", output, StringComparison.Ordinal);
    }
}
