using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>Stops before an allocation has started or is healthy. The values are those of real clients of 1.9.7 and 1.11.3.</summary>
public sealed class EarlyStopTests
{
    private const string Delay = """ "ShutdownDelay": 20000000000 """;
    private const string SlowKill = """ "Config": {"kill_after": "20s"}, "KillTimeout": 30000000000 """;

    private static readonly SimulationSettings JobTimes = new() { UseJobTimes = true };
    private static readonly DrainSpec Forced = new(-1, IgnoreSystemJobs: false);

    [Theory]
    [InlineData("1.11", "\"Type\": \"system\"", "", "failed", 1)]
    [InlineData("2.0", "\"Type\": \"system\"", "", "failed", 1)]
    [InlineData("1.11", "", """, "ReschedulePolicy": {"Attempts": 0, "Unlimited": false} """, "failed", 1)]
    [InlineData("1.11", "", "", "successful", 1)]
    [InlineData("1.9", "", """, "ReschedulePolicy": {"Attempts": 0, "Unlimited": false} """, "successful", 0)]
    public async Task Drain_FailsADeployment_WithoutAnAttempt(string version, string type, string policy, string status, long unhealthy)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes, version);
        await cluster.RegisterAsync(""" "Update": {"MaxParallel": 2} """ + policy, type);
        await cluster.RegisterNodeAsync(2);
        await cluster.AdvanceAsync(2);

        await cluster.DrainAsync(1, Forced);
        await cluster.AdvanceAsync(60);

        var deployment = cluster.Deployments[^1];
        Assert.Equal((status, unhealthy), (deployment.Status, deployment.TaskGroups!["g"].UnhealthyAllocs));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData(""" "Update": {"MaxParallel": 0} """, false)]
    [InlineData(""" "Update": {"HealthCheck": "manual"} """, null)]
    public async Task Stop_ReportsTheHealth_AlsoWithoutTheTimesOfJobs(string group, bool? healthy)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(group);

        await StopAsync(cluster, after: 0.3);
        await cluster.AdvanceAsync(1);

        Assert.Equal(("complete", healthy), StateOf(cluster));
    }

    [Theory]
    [InlineData(Delay, "", "running", true)]
    [InlineData("", SlowKill, "running", true)]
    [InlineData("", Delay, "pending", null)]
    public async Task SlowStop_BecomesHealthy_WhileItsTasksRun(string group, string task, string status, bool? healthy)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync(group, task: task);

        await StopAsync(cluster, after: 2);
        await cluster.AdvanceAsync(20);
        Assert.Equal((status, healthy), StateOf(cluster));
        await cluster.AdvanceAsync(1);

        Assert.Equal(("complete", healthy == true), StateOf(cluster));
    }

    [Theory]
    [InlineData("1.9")]
    [InlineData("1.11")]
    public async Task Stop_IsUnhealthy_WithTheFirstTaskThatEnds(string version)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes, version);
        await cluster.RegisterJobAsync($$"""
            {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [
              {"Name": "fast", "Driver": "mock_driver"}, {"Name": "slow", "Driver": "mock_driver", {{SlowKill}} }]}]}
            """);

        await StopAsync(cluster, after: 2);
        await cluster.AdvanceAsync(1);

        Assert.Equal(("running", false), StateOf(cluster));
    }

    [Theory]
    [InlineData("", SlowKill, 19, "running pending pending")]
    [InlineData(Delay, SlowKill, 39, "running pending pending")]
    [InlineData(Delay, "", 29, "complete pending pending")]
    public async Task StoppedReplacement_WaitsForItsPredecessor_AndItsOwnDelay(string group, string task, int seconds, string statuses)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync(group, task: task);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterNodeAsync(2);
        await cluster.DrainAsync(1, Forced);
        await cluster.AdvanceAsync(10);
        await cluster.RegisterNodeAsync(3);
        await cluster.DrainAsync(2, Forced);
        await cluster.AdvanceAsync(seconds - 10);
        Assert.Equal(statuses, Statuses());
        await cluster.AdvanceAsync(5);

        Assert.Equal("complete complete running", Statuses());

        string Statuses() =>
            string.Join(' ', Tables.RecordsOf(cluster.State.Allocs).OrderBy(one => one.CreateIndex).Select(one => one.ClientStatus));
    }

    private static async Task StopAsync(LiveCluster cluster, double after)
    {
        await cluster.AdvanceAsync(after);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
    }

    private static (string Status, bool? Healthy) StateOf(LiveCluster cluster)
    {
        var alloc = Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        return (alloc.ClientStatus, alloc.DeploymentStatus?.Healthy);
    }
}
