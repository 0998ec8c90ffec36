using System.Text.RegularExpressions;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Saves the files of docs/test-a-script.md and docs/script-reference.md, and runs their commands.</summary>
[Trait("Level", "Landing")]
public sealed class ScriptGuideTests : IDisposable
{
    private const string WholeSweep = "--sweep --Seed";

    // The whole sweep of reboot.sh needs minutes of processor time, which it shares with the other tests.
    private static readonly TimeSpan Limit = Command.TestRunnerLimit * 2;

    private static readonly List<GuideRun> Runs = ReadRuns();
    private static readonly GuideRun Hook = Runs.Single(run => run.Command.Contains("hook.sh", StringComparison.Ordinal));

    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData(false)]
    [InlineData(true, Traits = ["Level", "Release"])]
    public async Task Sweep_FindsTheBug_AndPassesAfterTheFix(bool isWhole)
    {
        var runs = Runs.FindAll(run => run != Hook);
        Assert.Equal([false, false, true, false, false, false, false], runs.Select(run => run.Failure is not null));
        foreach (var run in runs)
        {
            await FollowAsync(isWhole ? InParallel(run) : Only("GET /v1/node/:id#3:error", run));
        }
    }

    [ToolsTheory("sh", "curl", "jq")]
    [InlineData(WholeSweep, "(?s)while responds.*until responds", "until true", "Expected at most 1 … unavailable")]
    [InlineData(WholeSweep, "3600000000000", "3600", "short-deadline")]
    [InlineData(WholeSweep, "api .*/eligibility", "#", "Expected at most 1 … unavailable")]
    [InlineData(WholeSweep, "3600000000000", "-1", "Expected … force")]
    [InlineData(WholeSweep, "available='.", "available='.Misspelled", "no drain has completed")]
    [InlineData("StopDelay", "(?s)until [^\n]*\"Drain\".*still run.\"", "sleep 300", "removed-while-running")]
    [InlineData("BOOT_TIME", "until responds.*\n.*", "sleep 300", "Expected at most 1 … unavailable")]
    public Task CommandForCi_FailsAWrongScript_EvenWithoutItsSweep(string option, string pattern, string wrong, string failure)
    {
        var run = Guide.RunsOf("test-a-script.md").Single(run => run.Command.Contains(option, StringComparison.Ordinal));
        var script = Regex.Replace(run.Files["reboot.sh"], pattern, wrong);

        return FollowAsync(WithoutSweep(run).With("reboot.sh", run.Files["reboot.sh"], script) with { Failure = failure });
    }

    [ToolsFact("sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public Task Script_SurvivesALongDrain()
    {
        const string Batch = """
            "Jobs": [{
              "ID": "report", "Type": "batch", "Constraints": [{ "LTarget": "${node.unique.name}", "Operand": "=", "RTarget": "web-1" }],
              "TaskGroups": [{ "Name": "g", "Tasks": [{ "Name": "t", "Driver": "docker", "Config": { "run_for": "15m" } }] }]
            },
            """;
        const string AssertALongDrain = """
            curl -fsS "$NOMAD_ADDR/v1/nodes" |
                jq -e 'any(.[].LastDrain | [.StartedAt, .UpdatedAt] | map(.[:19] + "Z" | fromdate); .[1] - .[0] >= 600)'
            """;
        var run = Runs.Single(run => run.Command.Contains("drained-without-force", StringComparison.Ordinal))
            .With("cluster.json", "\"Jobs\": [", Batch)
            .With("check.sh", "\ndone", $"\ndone\n{AssertALongDrain}");

        return FollowAsync(WithoutSweep(run));
    }

    [ToolsFact(Needs.AllLoopbackAddresses, "sh", "curl", "jq")]
    public async Task Hook_Passes_AndFailsIfItGivesUpWithSuccess()
    {
        var only = Only("WRITE /v1/node/:id/drain#1:error", Hook);
        await FollowAsync(only);

        var sample = await File.ReadAllTextAsync(Repository.PathOf("samples", "shell", "hook.sh"));
        var careless = sample.ReplaceLineEndings("\n").Replace("' >/dev/null\n", "' || exit 0\n", StringComparison.Ordinal);
        await FollowAsync(only with
        {
            Command = only.Command.Replace("sh hook.sh", "sh careless.sh", StringComparison.Ordinal),
            Files = new Dictionary<string, string>(Hook.Files) { ["careless.sh"] = careless },
            Failure = "The script exited with 0, but terminated a machine or purged a node that ran jobs",
        });
    }

    [ToolsFact(Needs.AllLoopbackAddresses, "sh", "curl", "jq")]
    [Trait("Level", "Release")]
    public Task Hook_PassesItsWholeSweep() => FollowAsync(Hook);

    /// <summary>The examples of the reference use the finished files of the guide.</summary>
    internal static List<GuideRun> ReadRuns()
    {
        var guide = Guide.RunsOf("test-a-script.md");
        return [.. guide, .. Guide.RunsOf("script-reference.md", guide[^1].Files)];
    }

    private static GuideRun WithoutSweep(GuideRun run) => run with
    {
        Command = "cp -R ../nomadnodes/samples/shell/fakes .\n" + run.Command.Replace(WholeSweep, "--Seed", StringComparison.Ordinal),
    };

    private static GuideRun InParallel(GuideRun run) =>
        run with { Command = run.Command.Replace(WholeSweep, $"--parallel 3 {WholeSweep}", StringComparison.Ordinal) };

    private static GuideRun Only(string name, GuideRun run) =>
        run with { Command = run.Command.Replace(WholeSweep, $"--sweep-only '{name}' --Seed", StringComparison.Ordinal) };

    private async Task FollowAsync(GuideRun run)
    {
        foreach (var (name, content) in run.Files)
        {
            await File.WriteAllTextAsync(Path.Combine(_directory.Path, name), content);
        }

        var command = run.Command.Replace("../nomadnodes/", $"'{Repository.Root}'/", StringComparison.Ordinal);
        var (code, output) = await Command.RunAsync(
            Limit, _directory.Path, UserEnvironment.WithProgram(), "sh", "-ec", command);

        run.ShouldHaveEnded(code == 0, output);
    }
}
