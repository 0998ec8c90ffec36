using Microsoft.AspNetCore.Http;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

[Trait("Level", "Landing")]
public sealed class JavaScriptFixtureTests
{
    [ToolsFact("node")]
    public async Task SecondRead_KeepsTheClock()
    {
        var (code, output) = await RunAsync("threads.mjs");

        Assert.True(code == 0, output);
        Assert.Contains("T00:00:30+00:00", output, StringComparison.Ordinal);
    }

    [ToolsFact("node")]
    public Task AddressThatCodeReadsAtItsImport_IsThatOfEachTest_AndAConcurrentTestGetsAnother() => AssertPassesAsync("address.mjs");

    [ToolsFact("node")]
    public async Task FailedTest_ShowsItsError_TheExplanation_AndAnIgnoredOption()
    {
        var (code, output) = await RunAsync("failure.mjs");

        Assert.Equal(1, code);
        Assert.Matches("(?s)NomadNodes: Clock.Start.*The journal has no request of a service.*No round has run", output);
    }

    [ToolsFact("node")]
    public Task SleepOfNoTime_IsNoPause_ButTurnsTheEventLoop() => AssertPassesAsync("sleep.mjs");

    [ToolsFact("node")]
    public Task Run_Ends_WithFakeTimers() => AssertPassesAsync("fake-timers.mjs");

    [ToolsFact("node")]
    public Task Call_ShowsTheWarningsOfAWrite() => AssertPassesAsync("warnings.mjs");

    [ToolsFact("node")]
    public async Task PortThatIsNotPublished_IsNamed_AndLeavesNoCluster()
    {
        using var directory = CopyTests();

        await ServerInContainer.AssertThatFixtureNamesTheCauseAsync(address => Command.RunAsync(
            Command.TestRunnerLimit, directory.Path, [new("NOMAD_EMULATOR_ADDR", address)], "node", "threads.mjs"));
    }

    [ToolsFact("node")]
    public async Task OldServer_IsRefused()
    {
        using var directory = CopyTests();
        await using var old = await LanguageFixtureTests.StartMockAsync(
            context => context.Response.WriteAsync("""{"Version": "0.17.1"}"""));

        var (code, output) = await Command.RunAsync(
            Command.TestRunnerLimit, directory.Path, [new("NOMAD_EMULATOR_ADDR", old.Urls.Single())], "node", "threads.mjs");

        Assert.Equal(1, code);
        Assert.Contains("needs NomadNodes 0.23 or later", output, StringComparison.Ordinal);
    }

    [ToolsFact("node")]
    public Task PortOfTheFirstCluster_IsNotGivenToAnotherProcess() => AssertPassesAsync("reserved.mjs");

    private static async Task AssertPassesAsync(string test)
    {
        var (code, output) = await RunAsync(test);

        Assert.True(code == 0, output);
    }

    private static AgentDirectory CopyTests()
    {
        var directory = new AgentDirectory();
        File.Copy(Repository.PathOf("samples", "javascript", "nomad.mjs"), Path.Combine(directory.Path, "nomad.mjs"));
        TestData.CopyTo(directory.Path, "javascript");
        return directory;
    }

    private static async Task<(int Code, string Output)> RunAsync(string test)
    {
        using var directory = CopyTests();
        return await Command.RunAsync(
            Command.TestRunnerLimit, directory.Path, [], [.. directory.Program, "exec", "--", "node", test]);
    }
}
