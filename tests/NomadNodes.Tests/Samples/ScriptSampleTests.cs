using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>The samples in other languages, with the commands of samples/README.md, against a server of this process.</summary>
public sealed class ScriptSampleTests
{
    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => PassesAsync("shell", "ok: a node that is not there is an error");

    [ToolsFact("pytest")]
    [Trait("Level", "Landing")]
    public Task Python_Passes() => PassesAsync("python", "18 passed", "-p", "no:cacheprovider");

    [ToolsFact("go")]
    [Trait("Level", "Landing")]
    public Task Go_Passes() => PassesAsync("go", "--- PASS: TestThreeNodesTakeTwoCooldowns", "-v");

    [ToolsFact("node")]
    [Trait("Level", "Landing")]
    public Task JavaScript_Passes() => PassesAsync("javascript", "# pass 4", "--test-reporter=tap");

    /// <param name="folder">Of the sample.</param>
    /// <param name="sign">What its tests print when they pass.</param>
    /// <param name="options">Further options for the command. They change only what it reports and caches.</param>
    private static async Task PassesAsync(string folder, string sign, params string[] options)
    {
        await using var server = await TestServer.StartAsync();

        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit,
            Repository.PathOf("samples", folder),
            new Dictionary<string, string> { ["NOMAD_ADDR"] = server.Address.ToString().TrimEnd('/') },
            [.. CommandOf(folder), .. options]);

        Assert.True(code == 0, output);
        TestRunnerOutput.ShouldHaveNoSkips(output);
        Assert.Contains(sign, output, StringComparison.Ordinal);
    }

    private static string[] CommandOf(string folder)
    {
        var start = $"| `samples/{folder}` | `";
        var row = File.ReadLines(Repository.PathOf("samples", "README.md"))
            .Single(line => line.StartsWith(start, StringComparison.Ordinal));
        return row[start.Length..].Split('`')[0].Split(' ');
    }
}
