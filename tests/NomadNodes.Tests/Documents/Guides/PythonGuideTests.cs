using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Documents.Guides.GuideShell;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Follows docs/python.md.</summary>
[Trait("Level", "Landing")]
public sealed class PythonGuideTests
{
    [ToolsTheory("pytest")]
    [InlineData(false)]
    [InlineData(true, Traits = ["Level", "Release"])]
    public Task Guide_FailsAndThenPasses(bool withSweeps) =>
        FollowAsync(RunsOf("python.md", "pytest").Where(run => withSweeps || !run.IsSweep), "1 passed");

    [ToolsFact("pytest")]
    public Task PolicyTest_Fails_IfThePolicyLacksAPermission() =>
        PolicyTestShouldFailAsync("test_policy.py", "policy = \"write\"", "policy = \"read\"", "HTTP Error 403");

    [ToolsFact("pytest")]
    public Task PolicyTest_Fails_IfTheServiceHasNoCertificate() =>
        PolicyTestShouldFailAsync("maintenance.py", "os.getenv(\"NOMAD_CLIENT_CERT\")", "None", "its client sent no certificate");

    [ToolsFact("pytest")]
    public Task QueueTest_Fails_IfTheServiceDoesNotDrain()
    {
        var run = QueueRun().With("reaper.py", "drain(node)", "send(f'/v1/node/{node}')").With("reaper.py", "import drain", "import send");
        return FollowAsync([run with { Failure = "removed-while-running" }], "1 failed");
    }

    /// <summary>The service takes two seconds to wake, and has a deadline that counts from its message.</summary>
    [ToolsFact("pytest")]
    public Task QueueTest_WaitsForAServiceThatWakesSlowly()
    {
        const string SlowStart = "node = queue.get(); since = time.monotonic(); select.select([], [], [], 2); "
            + "assert time.monotonic() - since < 60, 'The clock has not waited.'";
        var run = QueueRun()
            .With("reaper.py", "from maintenance", "import select, time\nfrom maintenance")
            .With("reaper.py", "node = queue.get()", SlowStart);
        var withoutWait = run.With("test_reaper.py", "requests/wait?timeout=20s", "health");

        return FollowAsync([withoutWait with { Failure = "1 failed" }, run], "1 passed");
    }

    [ToolsFact("pytest")]
    public Task SettingsOfAnImport_HaveTheAddressOfEachTest()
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

    private static GuideRun QueueRun() => Guide.RunsOf("python.md").Single(run => run.Command == "pytest test_reaper.py");

    private static Task PolicyTestShouldFailAsync(string file, string correct, string wrong, string failure)
    {
        var run = Guide.RunsOf("python.md").Single(run => run.Command.Contains("VerifyClient", StringComparison.Ordinal));
        return FollowAsync([run.With(file, correct, wrong) with { Failure = failure }], "1 failed");
    }
}
