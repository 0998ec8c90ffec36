using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs tests/fixtures/false-passes, which tries the Python calls of docs/false-passes.md.</summary>
[Trait("Suite", "Full")]
public sealed class PythonFalsePassTests
{
    [ToolsFact("pytest")]
    public async Task EachCall_CatchesItsBug()
    {
        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit,
            Repository.PathOf("tests", "fixtures", "false-passes"),
            UserEnvironment.WithProgram(),
            ["pytest", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider"]);

        Assert.True(code == 0, output);
    }
}
