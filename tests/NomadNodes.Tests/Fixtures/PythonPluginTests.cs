using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>Runs fixtures/python/tests. build/plugin-check.sh also runs those that need other packages.</summary>
[Trait("Suite", "Full")]
public sealed class PythonPluginTests
{
    [ToolsFact("pytest")]
    public async Task TestsOfThePlugin_Pass()
    {
        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit,
            Repository.PathOf("fixtures", "python"),
            UserEnvironment.WithProgram(),
            "pytest",
            "-p",
            "no:cacheprovider");

        Assert.True(code == 0, output);
    }
}
