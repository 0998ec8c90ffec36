using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Samples;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Saves the files of docs/other-languages.md, and runs its commands.</summary>
public sealed class OtherLanguagesTests
{
    // The first run of Go compiles its standard library.
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    [ToolsFact("pytest")]
    public Task Python_FailsAndThenPasses() => FollowAsync("pytest", "1 passed");

    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => FollowAsync("sh", "passed");

    [ToolsFact("node")]
    public Task JavaScript_Passes() => FollowAsync("node", "pass 1");

    [ToolsFact("go")]
    public Task Go_Passes() => FollowAsync("go", "ok ");

    /// <param name="sign">What the tool prints when it has run a test that passes.</param>
    private static async Task FollowAsync(string tool, string sign)
    {
        using var directory = new AgentDirectory();
        var last = "";
        foreach (var run in Guide.RunsOf("other-languages.md").Where(run => run.Command.Contains($" -- {tool}", StringComparison.Ordinal)))
        {
            foreach (var (name, content) in run.Files)
            {
                await File.WriteAllTextAsync(Path.Combine(directory.Path, name), content);
            }

            string[] command = [.. directory.Program, .. run.Command.Split(' ')[1..]];
            var (code, output) = await SampleRun.RunAsync(Timeout, directory.Path, [], command);

            run.ShouldHaveEnded(code == 0, output);
            last = output;
        }

        Assert.Contains(sign, last, StringComparison.Ordinal);
    }
}
