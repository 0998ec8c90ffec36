using NomadNodes.Tests.Samples;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Runs tests/false-passes, which tries the Python calls of docs/false-passes.md.</summary>
[Trait("Suite", "Full")]
public sealed class PythonFalsePassTests
{
    [ToolsFact("pytest")]
    public async Task EachCall_CatchesItsBug()
    {
        var (code, output) = await SampleRun.RunAsync(
            SampleRun.TestRunnerLimit,
            Repository.PathOf("tests", "false-passes"),
            UserEnvironment.WithProgram(),
            ["pytest", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider"]);

        Assert.True(code == 0, output);
    }
}
