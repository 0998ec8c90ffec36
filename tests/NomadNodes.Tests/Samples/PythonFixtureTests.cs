using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

public sealed class PythonFixtureTests : LanguageFixtureTests
{
    private const string Tests = """
        import contextlib, json, os, pathlib, threading, urllib.request

        AT_IMPORT = os.environ["NOMAD_ADDR"]

        def get(path, address=None):
            headers = {"X-Nomad-Token": os.environ.get("NOMAD_TOKEN", "")}
            return json.load(urllib.request.urlopen(urllib.request.Request((address or os.environ["NOMAD_ADDR"]) + path, None, headers)))

        def test_warning(nomad):
            get("/v1/nodes?per-page=1")

        def test_hint(nomad):
            nomad.add_nodes("a", "b", "c")
            for _ in range(3):
                get("/v1/nodes?per_page=2")

        def test_allowed(nomad):
            nomad.allow("ignored-parameter")
            get("/v1/nodes?per-page=1")

        def test_environment(nomad, nomad_server):
            pathlib.Path("server").write_text(nomad_server.address)
            assert nomad.add_nodes("mine") == [node["ID"] for node in get("/v1/nodes")]
            assert "NOMAD_REGION" not in os.environ
            with contextlib.suppress(OSError):
                get("/v1/nodes", AT_IMPORT)

        def test_check(nomad):
            nomad.call("PUT", "/_emulator/condition", {"Follower": True})
            with contextlib.suppress(OSError):
                get("/v1/node/pool/missing")
            nomad.check("drained-without-force")

        def test_timeout(nomad):
            nomad.run(threading.Event().wait, timeout=0)
        """;

    [ToolsFact("pytest")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("pytest")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("pytest")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("pytest")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment)
    {
        File.Copy(Repository.PathOf("samples", "python", "conftest.py"), Path.Combine(Folder, "conftest.py"));
        await File.WriteAllTextAsync(Path.Combine(Folder, "test_fixture.py"), Tests);
        return await SampleRun.RunAsync(SampleRun.TestRunnerLimit, Folder, environment, "pytest", "-v", "--tb=short");
    }

    protected override void AssertVerdicts(string output)
    {
        Assert.True(output.Contains("4 failed, 2 passed in", StringComparison.Ordinal), output);
        Assert.Contains("test_allowed PASSED", output, StringComparison.Ordinal);
        Assert.Contains("test_environment PASSED", output, StringComparison.Ordinal);
    }
}
