using System.Collections.Concurrent;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

[Trait("Level", "Landing")]
public sealed class PythonFixtureTests : LanguageFixtureTests
{
    [ToolsFact("pytest")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("pytest")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("pytest")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("pytest")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    [ToolsFact("pytest")]
    public Task EarlyReader_DoesNotReachTheRealCluster() => RunEarlyReadersBesideARealClusterAsync();

    [ToolsFact("pytest")]
    public Task EarlyReader_DoesNotReachTheDefaultCluster() => RunEarlyReadersWithAServerAsync();

    [ToolsFact("pytest")]
    public Task ServerOfExec_IsUsed_WithAControlTokenAndTls() => RunUnderExecWithATokenAndTlsAsync();

    [ToolsFact("pytest")]
    [Trait("Level", "Release")]
    public Task ServerOfExec_IsUsed_WithGeneratedCertificates() => RunUnderExecWithGeneratedCertificatesAsync();

    [ToolsFact("pytest")]
    [Trait("Level", "Release")]
    public Task ServerOfExec_IsUsed_WithAServerNameAndACaFolder() => RunUnderExecWithAServerNameAndACaFolderAsync();

    [ToolsFact("pytest")]
    public Task ServerOfExec_ThatCannotBeUsed_FailsTheTests() => RunUnderExecWithoutCertificatesAsync();

    [ToolsFact("pytest")]
    public Task MissingControlToken_FailsTheTests() => RunWithoutTheControlTokenAsync();

    [ToolsFact("pytest", "sh")]
    public Task OldProgram_SaysWhatToInstall() => RunWithAnOldProgramAsync();

    [ToolsFact("pytest")]
    public Task OldServer_SaysWhatToInstall() => RunWithAnOldServerAsync();

    [ToolsFact("pytest")]
    public Task PortThatIsNotPublished_IsNamed_AndLeavesNoCluster() => RunWithAServerInAContainerAsync();

    [ToolsFact("pytest")]
    public async Task Conftest_DoesNotReachTheRealCluster()
    {
        var requests = await RunConftestBesideARealClusterAsync("python/conftest-sends");

        Assert.Equal("GET /_emulator/health, token ''", Assert.Single(requests));
    }

    [ToolsFact("pytest")]
    public async Task VariablesThatConftestSetsAgain_AreHiddenAgain()
    {
        var requests = await RunConftestBesideARealClusterAsync("python/conftest-sets");

        Assert.All(requests, request => Assert.Equal("GET /_emulator/health, token ''", request));
    }

    [ToolsFact("pytest")]
    public async Task Conftest_ReachesTheServerOfExec()
    {
        TestData.CopyTo(Folder, "python/conftest-under-exec");
        await WriteAsync("test_it.py", "def test_it(nomad): pass");

        var (code, output) = await RunPluginAsync(UserEnvironment.WithProgram(), "nomadnodes", "exec", "--Acl:Enabled", "true", "--");

        Assert.True(code == 0, output);
        Assert.DoesNotContain("was hidden", output, StringComparison.Ordinal);
    }

    [ToolsFact("pytest")]
    public async Task Conftest_ChoosesTheServer_IfTheShellNamesNone()
    {
        await using var server = await TestServer.StartAsync();
        await WriteAsync("conftest.py", $"import os\nos.environ['NOMAD_ADDR'] = os.environ.get('NOMAD_ADDR') or '{server.Address}'");
        await WriteAsync("test_it.py", "def test_it(nomad): pass");

        var (code, output) = await RunPluginAsync(UserEnvironment.WithoutProgram());

        Assert.True(code == 0, output);
    }

    [ToolsFact("pytest")]
    public async Task Worker_ReachesItsCluster_BesideAProxy()
    {
        using var proxy = new ClosedPort();
        await using var server = await TestServer.StartAsync();
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = $"http://localhost:{server.Address.Port}";
        environment["HTTP_PROXY"] = environment["http_proxy"] = proxy.Address.ToString();
        TestData.CopyTo(Folder, "python/proxy");

        var (code, output) = await RunPluginAsync(environment);

        Assert.True(code == 0, output);
    }

    protected override async Task RunEarlyReadersAsync(Dictionary<string, string> environment)
    {
        await WriteAsync("conftest.py", "import config\npytest_plugins = ['pytest_nomadnodes']");
        await WriteAsync("config.py", "import os\nADDRESS = os.environ['NOMAD_ADDR']");
        TestData.CopyTo(Folder, "python/early");

        var (_, output) = await Command.RunAsync(Command.TestRunnerLimit, Folder, environment, "pytest", "-v");

        Assert.True(output.Contains("8 failed, 2 passed, 1 error", StringComparison.Ordinal), output);
        Assert.Contains("test_ordinary PASSED", output, StringComparison.Ordinal);
        Assert.Contains("test_cleanup ERROR", output, StringComparison.Ordinal);
        Assert.Matches(@"test_early\.py:\d+\. Read NOMAD_ADDR during the test", output);
    }

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment, params string[] prefix)
    {
        TestData.CopyTo(Folder, "python/fixture");
        return await RunPluginAsync(environment, prefix);
    }

    protected override void AssertVerdicts(string output)
    {
        Assert.True(output.Contains("4 failed, 12 passed in", StringComparison.Ordinal), output);
        Assert.Contains("test_allowed PASSED", output, StringComparison.Ordinal);
        Assert.Contains("test_environment PASSED", output, StringComparison.Ordinal);
    }

    /// <summary>Asserts that a test does not see the variables of the real cluster, and returns the requests to that cluster.</summary>
    private async Task<ConcurrentQueue<string>> RunConftestBesideARealClusterAsync(string conftest)
    {
        var requests = new ConcurrentQueue<string>();
        await using var real = await StartMockAsync(requests);
        var environment = UserEnvironment.WithoutProgram();
        environment["NOMAD_ADDR"] = environment["TF_VAR_nomad"] = real.Urls.Single();
        environment["NOMAD_TOKEN"] = "secret";
        TestData.CopyTo(Folder, conftest);
        TestData.CopyTo(Folder, "python/hidden");

        var (code, output) = await RunPluginAsync(environment);

        Assert.True(code == 0, output);
        Assert.Contains("NOMAD_ADDR was hidden", output, StringComparison.Ordinal);
        return requests;
    }

    private Task<(int Code, string Output)> RunPluginAsync(Dictionary<string, string> environment, params string[] prefix) =>
        Command.RunAsync(
            Command.TestRunnerLimit, Folder, environment, [.. prefix, "pytest", "-p", "pytest_nomadnodes", "-v", "--tb=short"]);
}
