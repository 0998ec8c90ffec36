using System.Text.RegularExpressions;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>Sweeps the tests of tests/fixtures/crashes and of the samples with crashes.</summary>
[Trait("Level", "Landing")]
public sealed class CrashSweepTests : IDisposable
{
    private const string Crashes = "tests/fixtures/crashes";
    private const string Drain = "WRITE /v1/node/:id/drain#1";
    private const string AfterTheLaunch = "POINT after the launch#1:crash-after";
    private const string AfterTheDeletion = "POINT after the message is deleted#1:crash-after";
    private const string AfterThePool = "WRITE /v1/node/pools#1:crash-after";

    private static readonly string[] BothCrashes = ["--sweep", "--failures", "crash-before,crash-after"];

    private readonly AgentDirectory _directory = new();

    public static TheoryData<string> Languages { get; } = ["python", "go", "javascript"];

    /// <summary>Gets each mistake in each language, with the runs that must find it.</summary>
    public static MatrixTheoryData<string, string> Mistakes { get; } = new(
        ["python", "go", "javascript"],
        [
            $"resumes nothing|{AfterTheDeletion}|{AfterTheLaunch}|{Drain}:crash-before|{Drain}:crash-after",
            $"stores the drain first|{Drain}:crash-before",
            $"deletes the message first|{AfterTheDeletion}",
            $"launches without a token|{AfterTheLaunch}",
        ]);

    public void Dispose() => _directory.Dispose();

    [NewGoTheory]
    [MemberData(nameof(Languages))]
    public async Task DeclaredPoint_FindsASecondLaunch_AndPassesTheCorrectService(string language)
    {
        var test = await ReplacerAsync(language);

        await SweepAsync(0, Crashes, ["--sweep-only", AfterTheLaunch], test);
        var report = await SweepAsync(1, Crashes, ["--sweep-only", AfterTheLaunch], ["env", "MISTAKE=launches without a token", .. test]);

        Assert.Matches("(?s)Two machines were launched.*, at the point 'after the launch': the service crashed", report);
    }

    [NewGoTheory]
    [Trait("Level", "Release")]
    [MemberData(nameof(Languages))]
    public async Task CorrectService_PassesAWholeSweep(string language) => Assert.Contains(
        "17 runs at 4 points: 0 failed, 17 passed",
        await SweepAsync(0, Crashes, ["--sweep"], await ReplacerAsync(language)),
        StringComparison.Ordinal);

    [NewGoTheory]
    [Trait("Level", "Release")]
    [MemberData(nameof(Mistakes))]
    public async Task Mistake_FailsItsRuns(string language, string mistakeAndRuns)
    {
        var parts = mistakeAndRuns.Split('|');

        var report = await SweepAsync(1, Crashes, BothCrashes, ["env", $"MISTAKE={parts[0]}", .. await ReplacerAsync(language)]);

        Assert.Equal(parts[1..], Regex.Matches(report, @"(?m)(?<=^  )(WRITE|POINT) .*:crash-\w+$").Select(run => run.Value));
        Assert.DoesNotContain("These runs were not", report, StringComparison.Ordinal);
    }

    [NewGoFact]
    public async Task CrashedGoService_StandsStill() =>
        await SweepAsync(0, Crashes, ["--sweep-only", AfterThePool], [await BuildGoAsync(Crashes), "-test.run", "TestShape"]);

    [ToolsFact("node")]
    public Task CrashedJavaScriptService_StandsStill() => SweepAsync(0, Crashes, ["--sweep-only", AfterThePool], NodeTests("shape"));

    [ToolsTheory("pytest")]
    [InlineData("watchdog", "1 failed", "A threading.Timer has outlived the crash")]
    [InlineData("transaction", "1 failed", "keeps its open transaction", Traits = ["Level", "Release"])]
    [InlineData("test_lock", "1 not tested", "has sent no request after its restart")]
    [InlineData("ends_early", "1 not tested", "The test ended before the crashed service was started again")]
    [InlineData("without_a_restartable", "1 not tested", "To test a crash, start the service with nomad.start(…, restartable=True)")]
    [InlineData("another_service", "1 not tested", "the write did not come from the restartable service")]
    public Task PythonCrash_ThatMeetsALimit_NamesIt(string test, string result, string cause) =>
        ShouldNameAsync([.. Pytest("test_limits.py"), "-k", test], result, cause);

    [ToolsTheory("node")]
    [InlineData("limit: a fake", "1 failed", "has dropped a timer of 120000 ms")]
    [InlineData("limit: a port", "1 failed", "has kept the port of its server", Traits = ["Level", "Release"])]
    [InlineData("limit: a waiter", "1 failed", "The crashed service has woken", Traits = ["Level", "Release"])]
    [InlineData("limit: a flag", "1 not tested", "has sent no request after its restart")]
    public Task JavaScriptCrash_ThatMeetsALimit_NamesIt(string test, string result, string cause) =>
        ShouldNameAsync(NodeTests(test), result, cause);

    [NewGoTheory]
    [InlineData("TestWriteOfTheTest", "give the service the address that")]
    [InlineData("TestSilentRestart", "has sent no request after its restart")]
    public async Task GoCrash_ThatTestsNothing_NamesTheCause(string test, string cause) =>
        await ShouldNameAsync([await BuildGoAsync(Crashes), "-test.run", test], "1 not tested", cause);

    [ToolsTheory("pytest")]
    [Trait("Level", "Release")]
    [InlineData("test_rolling_drain.py")]
    [InlineData("test_cooldown_drain.py")]
    public Task PythonSample_SurvivesEachCrash(string file) =>
        SweepAsync(0, "samples/python", BothCrashes, [.. Pytest(file), "-k", "survives_a_crash"]);

    [NewGoFact]
    [Trait("Level", "Release")]
    public async Task GoSample_SurvivesEachCrash() =>
        await SweepAsync(0, "samples/go", BothCrashes, [await BuildGoAsync("samples/go"), "-test.run", "Crash"]);

    private static string[] Pytest(string file) => ["pytest", "-q", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider", file];

    private static string[] NodeTests(string prefix) => ["node", "--test", $"--test-name-pattern=^{prefix}", "shapes.test.mjs"];

    private async Task<string[]> ReplacerAsync(string language) => language switch
    {
        "python" => Pytest("test_replacer.py"),
        "go" => [await BuildGoAsync(Crashes), "-test.run", "TestMachine"],
        _ => ["node", "--test", "replacer.test.mjs"],
    };

    private async Task<string> BuildGoAsync(string folder)
    {
        var file = Path.Combine(_directory.Path, Executable.FileName("tests"));
        var variables = new Dictionary<string, string> { ["CGO_ENABLED"] = "0" };
        string[] build = [Path.Combine(NewGo.Folder!, "go"), "test", "-c", "-o", file];
        var (code, output) = await Command.RunAsync(Command.TestRunnerLimit, Repository.PathOf(folder), variables, build);
        Assert.True(code == 0, output);
        return file;
    }

    private async Task ShouldNameAsync(string[] test, string result, string cause)
    {
        var report = await SweepAsync(1, Crashes, ["--sweep-only", AfterThePool], test);

        Assert.Contains(result, Regex.Match(report, "The sweep has failed.*").Value, StringComparison.Ordinal);
        Assert.Contains(cause, report, StringComparison.Ordinal);
    }

    /// <summary>Asserts the exit code, and returns the report.</summary>
    private async Task<string> SweepAsync(int expected, string folder, string[] options, string[] test)
    {
        var variables = UserEnvironment.WithProgram();
        variables["PYTHONDONTWRITEBYTECODE"] = "1";
        string[] command = [.. _directory.Program, "exec", "--Seed", "empty", .. options, "--", .. test];

        var (code, output) = await Command.RunAsync(Command.TestRunnerLimit * 2, Repository.PathOf(folder), variables, command);

        Assert.True(code == expected, output);
        return output;
    }
}
