using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>
/// Saves the files of the guides for Python, Go and other languages, and runs their commands. Only the full suite runs their sweeps.
/// </summary>
[Trait("Suite", "Full")]
public sealed class OtherLanguagesTests
{
    private const string Clone = "../nomadnodes/";

    private static readonly string[] Readmes = ["README.md", "fixtures/python/README.md"];

    [ToolsFact("pytest")]
    public Task Python_FailsAndThenPasses() => FollowAsync("python.md", "pytest", "1 passed");

    [ToolsFact("pytest")]
    public Task PythonProductionTest_Fails_IfThePolicyLacksAPermission() =>
        ProductionTestShouldFailAsync("test_recycler.py", "policy = \"write\"", "policy = \"read\"", "HTTP Error 403");

    [ToolsFact("pytest")]
    public Task PythonProductionTest_Fails_IfTheServiceHasNoCertificate() =>
        ProductionTestShouldFailAsync("recycler.py", "os.getenv(\"NOMAD_CLIENT_CERT\")", "None", "its client sent no certificate");

    [ToolsFact("pytest")]
    public Task PythonProductionTest_Fails_IfTheServiceDoesNotWaitForTheNewNode() =>
        ProductionTestShouldFailAsync("recycler.py", "== \"new\"", "== \"old\"", "AssertionError: Expected … below");

    [ToolsFact("pytest")]
    public Task PythonRestartTest_Fails_IfTheServiceLeavesItsOwnDrainAlone()
    {
        const string Start = "def drain(node: str) -> None:";
        var run = Guide.RunsOf("python.md").Single(run => run.Command == "pytest test_restart.py");
        var wrong = run.With("maintenance.py", Start, $$"""{{Start}}{{'\n'}}    if send(f"/v1/node/{node}")["Drain"]: return""");
        return FollowAsync([wrong with { Failure = "assert 'draining' == 'complete'" }], "1 failed");
    }

    [ToolsFact("pytest")]
    public Task PythonSettingsOfAnImport_HaveTheAddressOfEachTest()
    {
        const string Test = """
            import os, pytest
            URL = os.environ["REAPER_NOMAD_URL"]

            @pytest.mark.parametrize("turn", range(2))
            def test_settings(nomad, turn):
                assert URL == nomad.address
            """;
        var files = new Dictionary<string, string>(Guide.RunsOf("python.md")[^1].Files) { ["test_settings.py"] = Test };
        return FollowAsync([new GuideRun("pytest test_settings.py", files)], "2 passed");
    }

    [NewGoFact]
    public Task GoRestartTest_Fails_IfTheServiceCannotDrainTwice()
    {
        const string Start = "func Drain(address, node string) error {";
        const string Lock = $"var locked bool\n{Start}\nif locked {{ return errors.New(\"locked\") }}\nlocked = true";
        var runs = Guide.RunsOf("go.md");
        var run = runs.Single(run => run.Command.EndsWith("TestRestart", StringComparison.Ordinal));
        var wrong = run.With("drain.go", Start, Lock) with { Failure = "The restarted drain has failed: locked" };
        return FollowAsync([runs[0], wrong], "FAIL");
    }

    [ToolsFact("sh", "curl")]
    [Trait("Suite", "Plain")]
    public Task Shell_Passes() => FollowAsync("other-languages.md", "sh test.sh", "passed");

    [ToolsFact("node", "cp")]
    public Task JavaScript_Passes() => FollowAsync("../samples/javascript/README.md", "node --test", "pass 1");

    [NewGoFact]
    public Task Go_Passes() => FollowAsync(Guide.RunsOf("go.md").ConvertAll(WithFakeOfOfficialClient), "ok ");

    [NewGoFact]
    public async Task GoCommandOfTroubleshooting_NamesEachTest()
    {
        var first = Guide.RunsOf("go.md")[0];
        var command = CommandPage.Named("docs/troubleshooting.md").BlockWith("go test").Text.Trim();

        await FollowAsync([first, first with { Command = command }], "=== CONT  TestDrainNeedsNoForce");
    }

    [NewGoFact]
    public Task Watcher_FailsAndThenPasses() => FollowAsync("test-a-watcher.md", "go test", "ok ");

    [Fact]
    [Trait("Suite", "Plain")]
    public void WatcherSample_HasTheFinishedFiles()
    {
        var sample = Directory.GetFiles(Repository.PathOf("samples", "go", "watcher"), "*.go")
            .ToDictionary(file => Path.GetFileName(file), file => File.ReadAllText(file).ReplaceLineEndings("\n"));

        // The guide does not print this test.
        Assert.True(sample.Remove("silence_test.go"));
        Assert.Equal(sample, Guide.RunsOf("test-a-watcher.md")[^1].Files);
    }

    [ToolsFact("pytest")]
    [Trait("Suite", "Plain")]
    public async Task PythonTestsOfTheReadmeFiles_Pass()
    {
        using var directory = new AgentDirectory();
        var examples = Readmes.Select(page => CodeBlock.AllOf(page, "python")[0].Text);
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "test_readme.py"), string.Concat(examples));

        var (code, output) = await RunAsync(directory, "pytest -p pytest_nomadnodes");

        Assert.True(code == 0, output);
        Assert.Contains("2 passed", output, StringComparison.Ordinal);
    }

    private static Task ProductionTestShouldFailAsync(string file, string correct, string wrong, string failure)
    {
        var run = Guide.RunsOf("python.md").Single(run => run.Command.Contains("VerifyClient", StringComparison.Ordinal));
        return FollowAsync([run.With(file, correct, wrong) with { Failure = failure }], "1 failed");
    }

    /// <summary>The tests download nothing, so a fake takes the place of the module.</summary>
    private static GuideRun WithFakeOfOfficialClient(GuideRun run)
    {
        const string Tidy = "go mod tidy";
        const string Replace = $"go mod edit -replace github.com/hashicorp/nomad/api={Clone}tests/fixtures/testdata/fake-api";
        return run with { Command = run.Command.Replace(Tidy, $"{Replace}\n{Tidy}", StringComparison.Ordinal) };
    }

    /// <param name="page">The guide.</param>
    /// <param name="runner">The command that runs the tests of the language.</param>
    /// <param name="sign">What it prints when it has run a test that passes.</param>
    private static Task FollowAsync(string page, string runner, string sign) =>
        FollowAsync(Guide.RunsOf(page).FindAll(run => run.Command.Contains(runner, StringComparison.Ordinal)), sign);

    internal static async Task FollowAsync(List<GuideRun> runs, string sign)
    {
        using var directory = new AgentDirectory();
        var last = "";
        foreach (var run in runs)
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
