using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation.Clients;

public sealed class JobTimesTests
{
    private const string Times = """ "Update": {"MinHealthyTime": 4000000000}, "Migrate": {"MinHealthyTime": 20000000000} """;

    private const string Delays =
        """
        {"ID": "web", "TaskGroups": [{"Name": "g", "ShutdownDelay": 10000000000, "Tasks": [
          {"Name": "lead", "Driver": "mock_driver", "Leader": true, "ShutdownDelay": 2000000000},
          {"Name": "slow", "Driver": "mock_driver", "ShutdownDelay": 4000000000},
          {"Name": "fast", "Driver": "mock_driver", "ShutdownDelay": 1000000000},
          {"Name": "side", "Driver": "mock_driver", "ShutdownDelay": 8000000000, "Lifecycle": {"Hook": "prestart", "Sidecar": true}}]}]}
        """;

    private static readonly SimulationSettings JobTimes = new() { UseJobTimes = true };

    [Fact]
    public async Task Health_TakesTheTimeOfUpdateInADeployment_AndOfMigrateInADrain()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync(Times);
        await cluster.AdvanceAsync(60);
        Assert.Equal(4.2, SecondsUntilHealthy(cluster));

        await cluster.RegisterNodeAsync(2);
        await cluster.DrainAsync(1, new DrainSpec(0, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(60);

        Assert.Equal(20.5, SecondsUntilHealthy(cluster));
    }

    [Theory]
    [InlineData("web", "service")]
    [InlineData("agent", "system")]
    public async Task Allocation_StartsAfterTheOne_ThatItReplacesOrEvicts(string id, string type)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync("\"ShutdownDelay\": 30000000000", task: """ "Resources": {"MemoryMB": 7000} """);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterJobAsync(
            $$"""
            {"ID": "{{id}}", "Type": "{{type}}", "Priority": 90, "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "t", "Driver": "mock_driver", "Resources": {"MemoryMB": 6000} }]}]}
            """);
        await cluster.AdvanceAsync(30.4);
        Assert.Equal("pending", Assert.Single(cluster.Live).ClientStatus);
        await cluster.AdvanceAsync(0.1);

        Assert.Equal("running", Assert.Single(cluster.Live).ClientStatus);
    }

    [Fact]
    public async Task Health_IsWatchedAgain_AfterAnUpdateInPlace()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync(Times);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterAsync(Times, "\"Priority\": 60");
        await cluster.AdvanceAsync(60);

        Assert.Equal(64, SecondsUntilHealthy(cluster));
    }

    [Fact]
    public async Task ManualHealth_IsNotReported()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync(""" "Update": {"HealthCheck": "manual"} """);

        await cluster.AdvanceAsync(400);

        Assert.Equal(("running", null), (cluster.Live[0].ClientStatus, cluster.Live[0].DeploymentStatus?.Healthy));
    }

    [Fact]
    public async Task SlowPrestartTask_MakesTheAllocationUnhealthy_AtTheDeadline()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterJobAsync(
            """
            {"ID": "web", "TaskGroups": [{"Name": "g", "Update": {"MinHealthyTime": 1000000000, "HealthyDeadline": 4000000000}, "Tasks": [
              {"Name": "main", "Driver": "mock_driver"},
              {"Name": "before", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart"}, "Config": {"run_for": "8s"}}]}]}
            """);

        await cluster.AdvanceAsync(4.2);

        var alloc = cluster.Live.MinBy(one => one.CreateIndex)!;
        Assert.False(alloc.DeploymentStatus?.Healthy);
        Assert.Equal("Task not running by healthy_deadline of 4s", alloc.TaskStates!["main"].Events![^1].DisplayMessage);
    }

    [Theory]
    [InlineData(true, false, "12.3 16.3 13.3 24.3")]
    [InlineData(true, true, "0.3 0.3 0.3 0.3")]
    [InlineData(false, false, "12.3 16.3 13.3 24.3")]
    public async Task Stop_WaitsForTheGroup_ThenForLeaderTasksAndSidecars(bool useJobTimes, bool noShutdownDelay, string ends)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = useJobTimes });
        await cluster.RegisterJobAsync(Delays);
        await cluster.AdvanceAsync(60);
        var stop = cluster.Bench.Clock.GetUtcNow();

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false, noShutdownDelay: noShutdownDelay);
        await cluster.AdvanceAsync(60);

        var alloc = Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        var seconds = alloc.Group!.Tasks!.Select(task => (alloc.TaskStates![task.Name].FinishedAt.ToDateTimeOffset() - stop).TotalSeconds);
        Assert.Equal("complete", alloc.ClientStatus);
        Assert.Equal(ends, string.Join(' ', seconds.Select(one => FormattableString.Invariant($"{one}"))));
    }

    [Theory]
    [InlineData("\"ShutdownDelay\": 10000000000,", "", "running")]
    [InlineData("", "\"ShutdownDelay\": 10000000000,", "pending")]
    public async Task Services_AreRemoved_BeforeTheShutdownDelay(string group, string task, string status)
    {
        await using var server =
            await StartAsync(useJobTimes: true, group + """ "Services": [{"Name": "web", "Provider": "nomad"}],""", task);
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/service/web")).GetArrayLength());

        await server.SendOkAsync("DELETE", "/v1/job/web");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1s"}""");

        Assert.Equal(0, (await server.SendOkAsync("GET", "/v1/service/web")).GetArrayLength());
        Assert.Equal(status, (await server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ClientStatus").GetString());
    }

    [Fact]
    public async Task Rehearsal_UsesTheTimesOfJobs_AlthoughItsClusterDoesNot()
    {
        await using var server = await StartAsync(useJobTimes: false, "", "\"ShutdownDelay\": 90000000000,");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");

        var report = await server.SendOkAsync("POST", "/_emulator/rehearse", """{"Filter": "NodePool == default"}""");

        Assert.Equal("1m31.3s", report.GetProperty("Duration").GetString());
    }

    private static async Task<TestServer> StartAsync(bool useJobTimes, string group, string task)
    {
        var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { UseJobTimes = useJobTimes },
        });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        await server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            $$"""
            {"Job": {"ID": "web", "TaskGroups": [{ {{group}} "Name": "g", "Tasks": [{ {{task}} "Name": "t", "Driver": "docker"}]}]} }
            """);
        return server;
    }

    private static double SecondsUntilHealthy(LiveCluster cluster)
    {
        var alloc = Assert.Single(cluster.Live);
        return (alloc.DeploymentStatus!.Timestamp.ToUnixNanoseconds() - alloc.CreateTime) / 1e9;
    }
}
