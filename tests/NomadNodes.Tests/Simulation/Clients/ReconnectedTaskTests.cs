using NomadNodes.Model;

namespace NomadNodes.Tests.Simulation.Clients;

public sealed class ReconnectedTaskTests
{
    [Fact]
    public async Task EveryTask_GetsAnEvent_WhenItsNodeIsBack()
    {
        await using var cluster = await StartAsync();

        await ReconnectAsync(cluster);

        Assert.Equal(("run", "running"), cluster.AllocState());
        Assert.Equal(
            ["dead: Client reconnected", "running: Client reconnected"],
            Tasks(cluster).Select(task => $"{task.State}: {Assert.Single(task.Events!, one => one.Type == "Reconnected").DisplayMessage}"));
    }

    [Fact]
    public async Task Task_KeepsItsLatestTenEvents()
    {
        await using var cluster = await StartAsync();

        for (var i = 0; i < 11; i++)
        {
            await ReconnectAsync(cluster);
        }

        Assert.All(Tasks(cluster), task => Assert.Equal(Enumerable.Repeat("Reconnected", 10), task.Events!.Select(one => one.Type)));
    }

    private static async Task<LiveCluster> StartAsync()
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterJobAsync(
            """
            {"ID": "web", "TaskGroups": [{"Name": "g", "Disconnect": {"LostAfter": 3600000000000, "Replace": false}, "Tasks": [
              {"Name": "a", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart"}},
              {"Name": "b", "Driver": "mock_driver"}]}]}
            """);
        await cluster.AdvanceAsync(60);
        return cluster;
    }

    private static async Task ReconnectAsync(LiveCluster cluster)
    {
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(60);
        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);
    }

    private static IEnumerable<TaskState> Tasks(LiveCluster cluster) =>
        Assert.Single(cluster.Live).TaskStates!.OrderBy(task => task.Key, StringComparer.Ordinal).Select(task => task.Value);
}
