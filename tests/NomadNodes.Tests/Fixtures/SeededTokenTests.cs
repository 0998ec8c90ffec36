using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>With ACLs, each fixture takes the lasting management token of a seed, which has no bootstrap left.</summary>
[Trait("Level", "Landing")]
public sealed class SeededTokenTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    public SeededTokenTests() => TestData.CopyTo(_directory.Path, "seeded-token");

    public void Dispose() => _directory.Dispose();

    [ToolsFact("pytest")]
    public Task Python() => AssertPassesAsync("pytest", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider");

    [ToolsFact("go")]
    public async Task Go()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "go.mod"), "module nomadtest\n\ngo 1.19\n");
        TestData.CopyGoFixtureTo(_directory.Path);

        await AssertPassesAsync("go", "test", "-count=1", "-v", "-vet=off");
    }

    [ToolsFact("node")]
    public Task JavaScript() => AssertPassesAsync("node", "token.mjs", Repository.PathOf("fixtures", "javascript", "index.js"));

    private async Task AssertPassesAsync(params string[] command)
    {
        var environment = UserEnvironment.WithProgram();
        environment["NOMADNODES_Seeds__Directory"] = Path.Combine(_directory.Path, "seeds");

        var (code, output) = await Command.RunAsync(Command.TestRunnerLimit, _directory.Path, environment, command);

        Assert.True(code == 0, output);
        TestRunnerOutput.ShouldHaveNoSkips(output);
    }
}
