using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Samples;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Saves the files of docs/test-a-script.md, and runs its commands.</summary>
public sealed class ScriptGuideTests
{
    private static readonly List<GuideRun> Runs = Guide.RunsOf("test-a-script.md");

    [ToolsFact("sh", "curl", "jq")]
    public async Task Sweep_FindsTheBug_AndPassesAfterTheFix()
    {
        using var directory = new AgentDirectory();
        Directory.CreateDirectory(Path.Combine(directory.Path, "fakes"));
        Assert.Equal([false, true, false, false], Runs.Select(run => run.Failure is not null));
        foreach (var run in Runs)
        {
            foreach (var (name, content) in run.Files)
            {
                await File.WriteAllTextAsync(Path.Combine(directory.Path, name), content);
            }

            var command = FullSuite.IsOn
                ? run.Command
                : run.Command.Replace("--sweep --require-all", "--sweep-only 'GET /v1/node/:id#1:error'", StringComparison.Ordinal);
            var (code, output) = await SampleRun.RunAsync(
                SampleRun.TestRunnerLimit, directory.Path, UserEnvironment.WithProgram(), "sh", "-ec", command);

            run.ShouldHaveEnded(code == 0, output);
        }
    }

    [Fact]
    public void Sample_HasTheFinishedFiles()
    {
        Assert.Equal(3, Runs[^1].Files.Count);
        Assert.All(Runs[^1].Files, file =>
            Assert.Equal(file.Value, File.ReadAllText(Repository.PathOf("samples", "shell", file.Key)).ReplaceLineEndings("\n")));
    }
}
