using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

[Trait("Level", "Landing")]
public sealed class ExecSeedTests : IDisposable
{
    private const string Read = """curl -sS --noproxy '*' -o /dev/null "$NOMAD_ADDR/v1/nodes" """;

    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsTheory("sh", "curl")]
    [InlineData("--strict")]
    [InlineData("--Log:Level warn")]
    [InlineData("--script")]
    [InlineData("--sweep --failures error")]
    [InlineData("--script --sweep --failures error")]
    public async Task MisspelledFieldOfTheSeed_IsNamedOnce(string options)
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "seed.json"), """{"Nodes": [{"Name": "a", "NodeClas": "old"}]}""");

        var (code, _, errors) = await ExecAsync(["--Seed", "./seed.json", .. options.Split(' ')]);

        Assert.True(code == 0, errors);
        Assert.Single(errors.Split('\n'), line => line.Contains("Did you mean NodeClass?", StringComparison.Ordinal));
    }

    [ToolsFact("sh", "curl")]
    public async Task FileThatABuiltInSeedHides_IsNamed()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.Path, "empty.json"), "{}");

        var (_, _, errors) = await ExecAsync(["--Seed", "empty", "--Seeds:Directory", "."]);

        Assert.Contains("was not used, because 'empty' is a built-in seed", errors, StringComparison.Ordinal);
    }

    private Task<(int Code, string Output, string Errors)> ExecAsync(string[] options) =>
        AgentProcess.RunAsync(_directory, ["exec", .. options, "--", "sh", "-c", Read]);
}
