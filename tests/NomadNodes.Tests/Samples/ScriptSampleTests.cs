using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>The samples in other languages, with the tests that they bring along, against a server of this process.</summary>
public sealed class ScriptSampleTests
{
    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => PassesAsync("shell", "ok: a node that is not there is an error", "./test.sh");

    [ToolsFact("pytest")]
    public Task Python_Passes() => PassesAsync("python", "8 passed", "pytest", "-p", "no:cacheprovider");

    [ToolsFact("go")]
    public Task Go_Passes() => PassesAsync("go", "--- PASS: TestThreeNodesTakeTwoCooldowns", "go", "test", "-count=1", "-v", "./...");

    [ToolsFact("node")]
    public Task JavaScript_Passes() => PassesAsync("javascript", "# pass 2", "node", "--test", "--test-reporter=tap");

    /// <param name="folder">Of the sample.</param>
    /// <param name="sign">What its tests print when they pass.</param>
    /// <param name="command">What runs its tests.</param>
    private static async Task PassesAsync(string folder, string sign, params string[] command)
    {
        await using var server = await TestServer.StartAsync();

        var (code, output) = await SampleRun.RunAsync(
            SampleRun.TestRunnerLimit,
            Repository.PathOf("samples", folder),
            new Dictionary<string, string> { ["NOMAD_ADDR"] = server.Address.ToString().TrimEnd('/') },
            command);

        Assert.True(code == 0, output);
        Assert.Contains(sign, output, StringComparison.Ordinal);
    }
}
