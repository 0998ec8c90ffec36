using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Samples;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Saves the files of docs/other-languages.md, and runs its commands. Only the full suite runs its sweeps.</summary>
public sealed class OtherLanguagesTests
{
    private const string Clone = "../nomadnodes/";

    [ToolsFact("pytest", "cp")]
    public Task Python_FailsAndThenPasses() => FollowAsync("pytest", "1 passed");

    [ToolsFact("sh", "curl")]
    public Task Shell_Passes() => FollowAsync("sh test.sh", "passed");

    [ToolsFact("node")]
    public Task JavaScript_Passes() => FollowAsync("node --test", "pass 1");

    [ToolsFact("go", "cp")]
    public Task Go_Passes() => FollowAsync("go test", "ok ");

    /// <param name="runner">The command that runs the tests of the language.</param>
    /// <param name="sign">What it prints when it has run a test that passes.</param>
    private static async Task FollowAsync(string runner, string sign)
    {
        using var directory = new AgentDirectory();
        var last = "";
        foreach (var run in Guide.RunsOf("other-languages.md").Where(run => run.Command.Contains(runner, StringComparison.Ordinal)))
        {
            var isSweep = run.Command.Contains("--sweep", StringComparison.Ordinal);
            if (isSweep && !FullSuite.IsOn)
            {
                continue;
            }

            foreach (var (name, content) in run.Files)
            {
                await File.WriteAllTextAsync(Path.Combine(directory.Path, name), content);
            }

            var lines = run.Command.Split('\n');
            foreach (var line in lines[..^1])
            {
                var preparation = await RunAsync(directory, line);
                Assert.True(preparation.Code == 0, preparation.Output);
            }

            var (code, output) = await RunAsync(directory, lines[^1]);

            run.ShouldHaveEnded(code == 0, output);
            last = isSweep ? last : output;
        }

        Assert.Contains(sign, last, StringComparison.Ordinal);
    }

    private static Task<(int Code, string Output)> RunAsync(AgentDirectory directory, string line)
    {
        var words = line.Split(' ')
            .Select(word => word.StartsWith(Clone, StringComparison.Ordinal) ? Repository.PathOf(word[Clone.Length..]) : word)
            .ToArray();
        var command = words[0] == "nomadnodes" ? [.. directory.Program, .. words[1..]] : words;
        return SampleRun.RunAsync(SampleRun.TestRunnerLimit, directory.Path, UserEnvironment.WithProgram(), command);
    }
}
