using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>The order of tasks and their events are those that a real client reported for the same jobs.</summary>
public sealed class TaskOrderTests
{
    private const string Started = "Received, Task Setup, Started";

    [Fact]
    public async Task Tasks_StartAndStop_InTheOrderOfTheirHooks()
    {
        await using var cluster = await StartAsync("service", main: "", prestart: "\"run_for\": \"2s\"");

        await cluster.AdvanceAsync(1);
        Assert.Equal("running: after pending, before running, last pending, main pending, side running", StatesOf(cluster));
        Assert.Null(Alloc(cluster).DeploymentStatus?.Healthy);
        await cluster.AdvanceAsync(2);
        Assert.Equal("running: after running, before dead, last pending, main running, side running", StatesOf(cluster));
        await cluster.AdvanceAsync(2);
        Assert.Equal("running: after dead, before dead, last pending, main running, side running", StatesOf(cluster));

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(1);
        Assert.Equal("running: after dead, before dead, last running, main dead, side dead", StatesOf(cluster));
        await cluster.AdvanceAsync(2);
        Assert.Equal("complete: after dead, before dead, last dead, main dead, side dead", StatesOf(cluster));
        Assert.Equal($"{Started}, Killing, Terminated, Killed", EventsOf(cluster, "main"));
        Assert.Equal($"{Started}, Main Tasks Dead, Killing, Terminated, Killed", EventsOf(cluster, "side"));
        Assert.Equal($"{Started}, Terminated", EventsOf(cluster, "last"));
    }

    [Fact]
    public async Task Sidecar_IsKilled_WhenTheMainTaskOfABatchJobEnds()
    {
        await using var cluster = await StartAsync("batch", main: "\"run_for\": \"5s\"", prestart: "");

        await cluster.AdvanceAsync(5);
        Assert.Equal("running: after dead, before dead, last pending, main running, side running", StatesOf(cluster));
        await cluster.AdvanceAsync(3);

        Assert.Equal(("complete", "All tasks have completed"), (Alloc(cluster).ClientStatus, Alloc(cluster).ClientDescription));
        Assert.Equal($"{Started}, Main Tasks Dead, Killing, Terminated, Killed", EventsOf(cluster, "side"));
    }

    [Fact]
    public async Task FailedPrestartTask_FailsTheAllocation_WithoutStartingTheMainTask()
    {
        await using var cluster = await StartAsync("service", main: "", prestart: "\"exit_code\": 3");

        await cluster.AdvanceAsync(3);

        var alloc = Alloc(cluster);
        Assert.Equal(("failed", "Failed tasks", false), (alloc.ClientStatus, alloc.ClientDescription, alloc.DeploymentStatus?.Healthy));
        Assert.Equal(["before"], alloc.TaskStates!.Where(task => task.Value.Failed).Select(task => task.Key));
        Assert.Equal("Received, Sibling Task Failed, Killing", EventsOf(cluster, "main"));
        Assert.Equal($"{Started}, Terminated", EventsOf(cluster, "last"));
    }

    [Theory]
    [InlineData("", "Sent interrupt. Waiting 5s before force killing", "Exit Code: 130, Signal: 2")]
    [InlineData("\"KillTimeout\": 60000000000", "Sent interrupt. Waiting 30s before force killing", "Exit Code: 130, Signal: 2")]
    public async Task Client_DescribesStatusHealthAndStop(string task, string killing, string terminated)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        var start = cluster.Bench.Clock.GetUtcNow();
        await cluster.RegisterAsync("", task: task);

        await cluster.AdvanceAsync(1);
        Assert.Equal("Tasks are running", Alloc(cluster).ClientDescription);
        Assert.Equal(start.AddMilliseconds(700), Alloc(cluster).DeploymentStatus!.Timestamp.ToDateTimeOffset());
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(1);

        var state = Alloc(cluster).TaskStates!["t"];
        Assert.False(state.Failed);
        Assert.Equal([killing, terminated, "Task successfully killed"], state.Events!.Skip(3).Select(one => one.DisplayMessage));
    }

    [Theory]
    [InlineData("batch", "\"Leader\": true,", 0, "complete", "Leader Task Dead")]
    [InlineData("batch", """ "Leader": true, "Lifecycle": {"Hook": "poststart"}, """, 0, "complete", "Leader Task Dead")]
    [InlineData("batch", "\"Leader\": true,", 1, "failed", "Sibling Task Failed")]
    [InlineData("batch", "", 1, "failed", "Sibling Task Failed")]
    [InlineData("service", "", 1, "failed", "Sibling Task Failed")]
    public async Task LeaderOrFailure_EndsTheOtherTasks_LikeAStop(string type, string role, int exitCode, string status, string reason)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = true });
        await cluster.RegisterJobAsync(
            $$"""
            {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "g", "ShutdownDelay": 7000000000, "Tasks": [
              {"Name": "first", "Driver": "mock_driver", {{role}} "Config": {"run_for": "5s", "exit_code": {{exitCode}} } },
              {"Name": "logs", "Driver": "mock_driver", "Config": {"run_for": "1h", "exit_code": 2, "kill_after": "4s"} },
              {"Name": "side", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart", "Sidecar": true} }]}]}
            """);

        await cluster.AdvanceAsync(16);
        Assert.Equal("running: first dead, logs running, side running", StatesOf(cluster));
        await cluster.AdvanceAsync(1);

        Assert.Equal($"{status}: first dead, logs dead, side dead", StatesOf(cluster));
        Assert.Equal($"{Started}, Terminated", EventsOf(cluster, "first"));
        Assert.Equal($"{Started}, {reason}, Killing, Terminated, Killed", EventsOf(cluster, "logs"));
        Assert.Equal(EventsOf(cluster, "logs"), EventsOf(cluster, "side"));
    }

    [Fact]
    public async Task LeaderWithAHook_EndsNoService_WithoutARunFor()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterJobAsync(
            """
            {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "main", "Driver": "mock_driver"},
              {"Name": "after", "Driver": "mock_driver", "Leader": true, "Lifecycle": {"Hook": "poststart"}}]}]}
            """);

        await cluster.AdvanceAsync(60);

        Assert.Equal("running: after dead, main running", StatesOf(cluster));
    }

    private static async Task<LiveCluster> StartAsync(string type, string main, string prestart)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterJobAsync(
            $$"""
            {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "main", "Driver": "mock_driver", "Config": { {{main}} } },
              {"Name": "before", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart"}, "Config": { {{prestart}} } },
              {"Name": "side", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart", "Sidecar": true} },
              {"Name": "after", "Driver": "mock_driver", "Lifecycle": {"Hook": "poststart"}, "Config": {"run_for": "2s"} },
              {"Name": "last", "Driver": "mock_driver", "Lifecycle": {"Hook": "poststop"}, "Config": {"run_for": "2s"} }]}]}
            """);
        return cluster;
    }

    private static Allocation Alloc(LiveCluster cluster) => Tables.RecordsOf(cluster.State.Allocs).MinBy(one => one.CreateIndex)!;

    private static string StatesOf(LiveCluster cluster) => $"{Alloc(cluster).ClientStatus}: "
        + string.Join(", ", Alloc(cluster).TaskStates!.Select(task => $"{task.Key} {task.Value.State}").Order(StringComparer.Ordinal));

    private static string EventsOf(LiveCluster cluster, string task) =>
        string.Join(", ", Alloc(cluster).TaskStates![task].Events!.Select(one => one.Type));
}
