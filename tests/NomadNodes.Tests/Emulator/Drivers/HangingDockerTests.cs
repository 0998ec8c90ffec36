using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>Follows "A Docker that hangs" of docs/add-and-fail-nodes.md.</summary>
public sealed class HangingDockerTests : DriverTest
{
    [Fact]
    public async Task Replacement_IsPending_UntilTheMachineIsOff()
    {
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with
        {
            Simulation = new SimulationSettings { StopDelay = TimeSpan.FromHours(24) },
        }));
        await AddAsync();
        await ManualCluster.RunAsync(Server, "web", "service");
        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId);
        await ActAsync("driver", Broken);

        await Server.SendOkAsync("PUT", $"{Node}/drain", """{"DrainSpec": {"Deadline": 600000000000}}""");
        await StatusAfterAsync("9m");
        Assert.True((await Server.ReadNodeAsync()).GetProperty("Drain").GetBoolean());
        await StatusAfterAsync("1h");
        Assert.Equal([TestServer.NodeId], await NodesOfRunningAsync());

        await ActAsync("terminate");
        await StatusAfterAsync("1m");
        Assert.Equal([TestServer.OtherId], await NodesOfRunningAsync());
    }

    private async Task<List<string>> NodesOfRunningAsync() =>
        (await ManualCluster.RunningAsync(Server, "web")).ConvertAll(alloc => alloc.GetProperty("NodeID").ToString());
}
