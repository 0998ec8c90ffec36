using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation.Clients;

public sealed class SlowStopTests
{
    [Theory]
    [InlineData(false, "3s", 5, 0, 3, 130)]
    [InlineData(false, "1m", 5, 0, 5, 137)]
    [InlineData(false, "1m", 120, 0, 30, 137)]
    [InlineData(false, "3s", 5, 10, 13, 130)]
    [InlineData(true, "1m", 5, 10, 15, 137)]
    [InlineData(false, "soon", 5, 0, 0, 130)]
    public async Task Task_EndsAfterKillAfter_OrIsKilledAtItsKillTimeout(
        bool useJobTimes, string killAfter, int killTimeout, int shutdownDelay, int seconds, int exitCode)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = useJobTimes });
        await cluster.RegisterAsync(
            "",
            task: $$"""
                "Config": {"kill_after": "{{killAfter}}"}, "KillTimeout": {{killTimeout}}000000000,
                "ShutdownDelay": {{shutdownDelay * 1_000_000_000L}}
                """);
        await StopAsync(cluster);

        await cluster.AdvanceAsync(seconds + 0.2);
        Assert.False(Only(cluster).IsClientTerminal);
        await cluster.AdvanceAsync(0.1);

        var task = Only(cluster).TaskStates!["t"];
        Assert.Equal(("stop", "complete"), cluster.AllocState());
        Assert.Equal((false, exitCode, "Killed"), (task.Failed, task.Events![^2].ExitCode, task.Events[^1].Type));
    }

    [Theory]
    [InlineData(300, 120, "Sent interrupt. Waiting 2m0s before force killing")]
    [InlineData(2, 2, "Sent interrupt. Waiting 2s before force killing")]
    [InlineData(0, 0, "Sent interrupt")]
    public async Task MaxKillTimeout_LimitsTheKillTimeout(int limit, int seconds, string message)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { MaxKillTimeout = TimeSpan.FromSeconds(limit) });
        await cluster.RegisterAsync("", task: """ "Config": {"kill_after": "1h"}, "KillTimeout": 120000000000""");
        await StopAsync(cluster);

        await cluster.AdvanceAsync(seconds + 0.2);
        Assert.False(Only(cluster).IsClientTerminal);
        await cluster.AdvanceAsync(0.1);

        var events = Only(cluster).TaskStates!["t"].Events!;
        Assert.Equal((message, 137), (events[^3].DisplayMessage, events[^2].ExitCode));
    }

    [Fact]
    public async Task MaxKillTimeout_IsInTheConfigurationOfTheAgent()
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Simulation = new() { MaxKillTimeout = TimeSpan.FromMinutes(5) } });

        var agent = await server.SendOkAsync("GET", "/v1/agent/self");

        Assert.Equal("5m0s", agent.GetProperty("config").GetProperty("Client").GetProperty("MaxKillTimeout").GetString());
    }

    [Fact]
    public async Task Allocation_IsPending_WhileOnlyTasksWithAShutdownDelayAreLeft()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = true });
        await cluster.RegisterJobAsync(
            """
            {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "a", "Driver": "mock_driver", "ShutdownDelay": 6000000000},
              {"Name": "b", "Driver": "mock_driver", "ShutdownDelay": 3000000000},
              {"Name": "c", "Driver": "mock_driver", "Config": {"kill_after": "4s"}}]}]}
            """);
        await StopAsync(cluster);

        List<string> seen = [];
        foreach (var seconds in (double[])[1, 2.5, 1, 2])
        {
            await cluster.AdvanceAsync(seconds);
            var alloc = Only(cluster);
            var states = alloc.Group!.Tasks!.Select(task => alloc.TaskStates![task.Name].State);
            seen.Add($"{alloc.ClientDescription}: {string.Join(' ', states)}");
        }

        Assert.Equal(
            [
                "Tasks are running: pending pending running",
                "Tasks are running: pending dead running",
                "No tasks have started: pending dead dead",
                "All tasks have completed: dead dead dead",
            ],
            seen);
    }

    [Fact]
    public async Task Allocation_ThatEndsByItself_RunsDuringTheShutdownDelayOfItsSidecar()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = true });
        await cluster.RegisterJobAsync(
            """
            {"ID": "sum", "Type": "batch", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "t", "Driver": "mock_driver", "Config": {"run_for": "5s"}},
              {"Name": "s", "Driver": "mock_driver", "ShutdownDelay": 5000000000, "Lifecycle": {"Hook": "prestart", "Sidecar": true}}]}]}
            """);

        await cluster.AdvanceAsync(8);
        Assert.Equal(("run", "running"), cluster.AllocState());
        await cluster.AdvanceAsync(3);

        Assert.Equal(("run", "complete"), cluster.AllocState());
    }

    private static async Task StopAsync(LiveCluster cluster)
    {
        await cluster.AdvanceAsync(60);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
    }

    private static Allocation Only(LiveCluster cluster) => Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
}
