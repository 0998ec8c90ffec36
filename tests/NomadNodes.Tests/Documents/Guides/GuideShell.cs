using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Saves the files of a guide for Python, Go or another language, and runs its commands.</summary>
internal static class GuideShell
{
    /// <summary>The path by which the guides find this repository.</summary>
    public const string Clone = "../nomadnodes/";

    /// <param name="page">The guide.</param>
    /// <param name="runner">The command that runs the tests of the language.</param>
    public static IEnumerable<GuideRun> RunsOf(string page, string runner) =>
        Guide.RunsOf(page).Where(run => run.Command.Contains(runner, StringComparison.Ordinal));

    /// <param name="runs">The commands, which share a folder.</param>
    /// <param name="sign">What the last one prints about its tests. Sweeps do not count.</param>
    public static async Task FollowAsync(IEnumerable<GuideRun> runs, string sign)
    {
        using var directory = new AgentDirectory();
        var last = "";
        foreach (var run in runs)
        {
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
            TestRunnerOutput.ShouldHaveNoSkips(output);
            last = run.IsSweep ? last : output;
        }

        Assert.Contains(sign, last, StringComparison.Ordinal);
    }

    public static Task<(int Code, string Output)> RunAsync(AgentDirectory directory, string line)
    {
        var words = line.Split(' ').Select(word => word.Replace(Clone, Repository.Root + "/", StringComparison.Ordinal)).ToArray();
        var environment = UserEnvironment.WithProgram();
        if (words.Contains("go"))
        {
            environment["PATH"] = NewGo.Folder + Path.PathSeparator + environment["PATH"];
            // The Go of conda-forge names a C compiler that need not be installed.
            environment["CGO_ENABLED"] = "0";
        }

        var command = words[0] == "nomadnodes" ? [.. directory.Program, .. words[1..]] : words;
        return Command.RunAsync(Command.TestRunnerLimit, directory.Path, environment, command);
    }
}
