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
    public Task ProductionTest_Fails_IfThePolicyLacksAPermission() =>
        ProductionTestShouldFailAsync("test_recycler.py", "policy = \"write\"", "policy = \"read\"", "HTTP Error 403");

    [ToolsFact("pytest")]
    public Task ProductionTest_Fails_IfTheServiceHasNoCertificate() =>
        ProductionTestShouldFailAsync("recycler.py", "os.getenv(\"NOMAD_CLIENT_CERT\")", "None", "its client sent no certificate");

    [ToolsFact("pytest")]
    public Task ProductionTest_Fails_IfTheServiceDoesNotWaitForTheNewNode() =>
        ProductionTestShouldFailAsync("recycler.py", "== \"new\"", "== \"old\"", "AssertionError: Expected … below");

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

    private static Task ProductionTestShouldFailAsync(string file, string correct, string wrong, string failure)
    {
        var run = Guide.RunsOf("python.md").Single(run => run.Command.Contains("VerifyClient", StringComparison.Ordinal));
        return FollowAsync([run.With(file, correct, wrong) with { Failure = failure }], "1 failed");
    }
}
