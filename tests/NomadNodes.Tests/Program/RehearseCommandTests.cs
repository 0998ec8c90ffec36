using NomadNodes.Cli.Rehearse;
using NomadNodes.Tests.Processes;

namespace NomadNodes.Tests.Program;

public sealed class RehearseCommandTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    [Fact]
    public async Task Seed_CanBeBuiltIn()
    {
        var (code, output, errors) = await RunAsync("--seed", "demo", "--drain", "Name == \"nomad-4\"", "--deadline", "1m");

        Assert.NotEqual(1, code);
        Assert.Equal("", errors);
        Assert.StartsWith("1 node drained in ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Jobs_AreNamedWithTheirNamespace_UnlessItIsTheDefault()
    {
        var (_, output, _) = await RunAsync("--seed", "demo", "--drain", "NodePool == \"prod-eng\"", "--deadline", "1m");

        Assert.Matches("(?m)^example +cache +1 ", output);
        Assert.Matches("(?m)^prod/example +cache +2 ", output);
    }

    [Theory]
    [InlineData]
    [InlineData("--json")]
    public async Task JobIds_AreEscaped(params string[] more)
    {
        var file = Path.Combine(_directory.Path, "cluster.json");
        await File.WriteAllTextAsync(file, """
            {
              "Fleet": {"Count": 1},
              "Jobs": [{"ID": "a\nforged\u001b\u009b", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}]
            }
            """);

        var (code, output, errors) = await RunAsync([$"--seed={file}", "--drain=Status == ready", "--deadline=1m", .. more]);

        Assert.Equal((2, ""), (code, errors));
        Assert.Contains(@"a\nforged\u001b\u009b", output, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("'--seed' is required.*'--drain' is required")]
    [InlineData("^--sede: is not an option of nomadnodes rehearse", "--sede", "demo")]
    [InlineData(@"^a\\nb: is not an option", "a\nb")]
    [InlineData("Seed: .*no-such.json", "--seed", "no-such.json", "--drain", "Name == a")]
    [InlineData("Seed: ", "--seed=", "--drain", "Name == a")]
    [InlineData("^Filter: ", "--seed", "empty", "--drain", "Name == a")]
    public async Task WrongArguments_AreReported(string pattern, params string[] args)
    {
        var (code, output, errors) = await RunAsync(args);

        Assert.Equal((1, ""), (code, output));
        Assert.Matches($"(?s){pattern}", errors);
    }

    public void Dispose() => _directory.Dispose();

    private static async Task<(int Code, string Output, string Errors)> RunAsync(params string[] args)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await RehearseCommand.RunAsync(args, output, errors);
        return (code, output.ToString(), errors.ToString());
    }
}
