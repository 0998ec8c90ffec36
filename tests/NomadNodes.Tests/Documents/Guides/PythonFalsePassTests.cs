using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs tests/fixtures/false-passes, which tries the Python calls of docs/false-passes.md.</summary>
[Trait("Level", "Landing")]
public sealed class PythonFalsePassTests
{
    [ToolsFact("pytest")]
    public async Task EachCall_CatchesItsBug()
    {
        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit,
            Repository.PathOf("tests", "fixtures", "false-passes"),
            UserEnvironment.WithProgram(),
            ["pytest", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider", "-k", "not slow_tasks"]);

        Assert.True(code == 0, output);
        TestRunnerOutput.ShouldHaveNoSkips(output);
    }

    [ToolsFact("sh", "pytest")]
    public async Task CommandForSlowTasks_CatchesItsBugs()
    {
        var command = CodeBlock.AllOf("docs/false-passes.md", "bash").Single().Text;
        var environment = UserEnvironment.WithProgram();
        environment["PYTEST_ADDOPTS"] = "-p pytest_nomadnodes -p no:cacheprovider";

        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit, Repository.PathOf("tests", "fixtures", "false-passes"), environment, ["sh", "-ec", command]);

        Assert.True(code == 0, output);
        TestRunnerOutput.ShouldHaveNoSkips(output);
        Assert.Contains("3 passed", output, StringComparison.Ordinal);
    }
}
