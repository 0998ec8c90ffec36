using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>The samples whose tests get their server from nomadnodes exec. A warning or a hint fails them.</summary>
[Trait("Level", "Release")]
public sealed class ExecSampleTests
{
    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => PassesAsync("shell", "ok: a node that is not there is an error", "./test.sh");

    [ToolsFact("node")]
    public Task JavaScript_Passes() => PassesAsync("javascript", "# pass 4", "node", "--test", "--test-reporter=tap");

    /// <param name="sign">What the tests of the sample print when they pass.</param>
    private static async Task PassesAsync(string sample, string sign, params string[] command)
    {
        using var directory = new AgentDirectory();

        var (code, output) = await Command.RunAsync(
            Repository.PathOf("samples", sample),
            [],
            [.. directory.Program, "exec", "--strict-hints", "--", .. command]);

        Assert.True(code == 0, output);
        Assert.Contains(sign, output, StringComparison.Ordinal);
    }
}
