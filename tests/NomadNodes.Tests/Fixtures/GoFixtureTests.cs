using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

[Trait("Level", "Landing")]
public sealed class GoFixtureTests : LanguageFixtureTests
{
    private static readonly string[] GoTest = ["go", "test", "-count=1", "-v", "-vet=off"];

    [ToolsFact("go")]
    public Task RealCluster_GetsOnlyAHealthCheck_AndAServerIsStartedAndEnded() => RunBesideARealClusterAsync();

    [ToolsFact("go")]
    public Task ServerWithAcls_IsUsed_WithAClusterForEachTest() => RunWithAServerAsync();

    [ToolsFact("go")]
    public Task MissingProgram_SaysHowToGetIt() => RunWithoutTheProgramAsync();

    [ToolsFact("go")]
    public Task FailedStart_ShowsItsReason() => RunWithAWrongSettingAsync();

    [ToolsFact("go")]
    public Task EarlyReader_DoesNotReachTheRealCluster() => RunEarlyReadersBesideARealClusterAsync();

    [ToolsFact("go")]
    public Task EarlyReader_DoesNotReachTheDefaultCluster() => RunEarlyReadersWithAServerAsync();

    [ToolsFact("go")]
    public Task ServerOfExec_IsUsed_WithAControlTokenAndTls() => RunUnderExecWithATokenAndTlsAsync();

    [ToolsFact("go")]
    [Trait("Level", "Release")]
    public Task ServerOfExec_IsUsed_WithGeneratedCertificates() => RunUnderExecWithGeneratedCertificatesAsync();

    [ToolsFact("go")]
    [Trait("Level", "Release")]
    public Task ServerOfExec_IsUsed_WithAServerNameAndACaFolder() => RunUnderExecWithAServerNameAndACaFolderAsync();

    [ToolsFact("go")]
    public Task ServerOfExec_ThatCannotBeUsed_FailsTheTests() => RunUnderExecWithoutCertificatesAsync();

    [ToolsFact("go")]
    public Task MissingControlToken_FailsTheTests() => RunWithoutTheControlTokenAsync();

    [ToolsFact("go", "sh")]
    public Task OldProgram_SaysWhatToInstall() => RunWithAnOldProgramAsync();

    [ToolsFact("go")]
    public Task OldServer_SaysWhatToInstall() => RunWithAnOldServerAsync();

    [ToolsFact("go")]
    public Task PortThatIsNotPublished_IsNamed_AndLeavesNoCluster() => RunWithAServerInAContainerAsync();

    protected override async Task RunEarlyReadersAsync(Dictionary<string, string> environment)
    {
        await WriteAsync("go.mod", "module drain\n\ngo 1.19\n");
        TestData.CopyGoFixtureTo(Path.Combine(Folder, "nomadtest"));
        TestData.CopyTo(Folder, "go/early");

        var (code, output) = await Command.RunAsync(Command.TestRunnerLimit, Folder, environment, GoTest);

        Assert.Equal(1, code);
        Assert.Matches("token '': .*use-the-address-of-nomadtest", output);
    }

    protected override async Task<(int Code, string Output)> RunAsync(Dictionary<string, string> environment, params string[] prefix)
    {
        await WriteAsync("go.mod", "module nomadtest\n\ngo 1.19\n");
        TestData.CopyGoFixtureTo(Folder);
        TestData.CopyTo(Folder, "go/fixture");
        return await Command.RunAsync(Command.TestRunnerLimit, Folder, environment, [.. prefix, .. GoTest]);
    }

    protected override void AssertVerdicts(string output)
    {
        string[] verdicts =
        [
            "FAIL: TestWarning", "FAIL: TestHint", "FAIL: TestCheck", "FAIL: TestTimeout", "FAIL: TestJobWithoutNode",
            "PASS: TestAllowed", "PASS: TestEnvironment", "PASS: TestLimit", "PASS: TestBusyMachine", "PASS: TestClutter",
            "PASS: TestRunEndsWithItsWorker", "PASS: TestRunJob", "PASS: TestChild", "PASS: TestExtraClutter",
            "PASS: TestHoldStopsTheClock", "PASS: TestPauseAfterHold", "FAIL: TestSleepInHold", "A hold stops the clock",
            "PASS: TestWaitForThreads",
        ];
        Assert.True(verdicts.All(verdict => output.Contains(verdict, StringComparison.Ordinal)), output);
    }
}
