using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

public sealed class AgentRestartTests
{
    [Fact]
    public async Task RestartWithTheSameConfiguration_ReplacesAStoppedSystemAllocation()
    {
        await using var server = await StartAsync("1.11");
        await AddNodeAsync(server);
        await RunAsync(server, "logs", "system");
        await server.SendOkAsync("PUT", $"/v1/allocation/{Assert.Single(await RunningAsync(server, "logs")).GetProperty("ID")}/stop");
        await AdvanceAsync(server, "1m");
        Assert.Empty(await RunningAsync(server, "logs"));

        await AddNodeAsync(server);
        await AdvanceAsync(server, "1m");

        Assert.Single(await RunningAsync(server, "logs"));
    }

    [Theory]
    [InlineData(SimulationMode.Auto, 1)]
    [InlineData(SimulationMode.Manual, 0)]
    public async Task NodeThatIsSentAgain_EvaluatesItsJobs_OnlyIfItsAgentIsSimulated(SimulationMode mode, int evaluations)
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new() { Mode = ClockMode.Manual }, Simulation = new() { Mode = mode } });
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service");

        await AddNodeAsync(server);

        Assert.Equal(evaluations, await CountNodeUpdatesAsync(server));
    }

    [Fact]
    public async Task LocalClient_Restarts_WithTheServer_ButNotWithARestore()
    {
        using var directory = new StorageDirectory();
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Data = new() { Directory = directory.Path, Synchronous = Durability.Off },
            Clock = new() { Mode = ClockMode.Manual },
            Client = new() { Enabled = true },
        });
        await AdvanceAsync(server, "2s");
        await RunAsync(server, "web", "service");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/running");

        await server.SendOkAsync("POST", "/_emulator/snapshots/running/restore");
        await AdvanceAsync(server, "2s");
        Assert.Equal(0, await CountNodeUpdatesAsync(server));

        await server.RestartAsync();
        await AdvanceAsync(server, "2s");
        Assert.Equal(1, await CountNodeUpdatesAsync(server));
    }

    private static async Task<int> CountNodeUpdatesAsync(TestServer server) =>
        (await server.SendOkAsync("GET", "/v1/job/web/evaluations")).EnumerateArray()
            .Count(eval => eval.GetProperty("TriggeredBy").GetString() == "node-update");
}
