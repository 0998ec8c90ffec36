using NomadNodes.Deployments;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// When an unhealthy allocation fails its deployment. A recorded client cannot report one, so the expected values were read from Nomad
/// 1.6.3, 1.7.7, 1.9.7 and 1.11.3.
/// </summary>
public sealed class UnhealthyDeploymentTests
{
    private const string Running = "Deployment is running";
    private const string Failed = "Failed due to unhealthy allocations";
    private const string RolledBack = Failed + " - rolling back to job version 0";

    private const string NoAttempt = """ "ReschedulePolicy": {"Attempts": 0, "Unlimited": false} """;
    private const string Reverting = """ "Update": {"MaxParallel": 1, "AutoRevert": true} """;
    private const string SystemType = """ "Type": "system" """;
    private const string Crash = """ "Config": {"run_for": "1s", "exit_code": 2} """;

    private static readonly SimulationSettings JobTimes = new() { UseJobTimes = true };

    [Theory]
    [InlineData("1.6")]
    [InlineData("1.7")]
    [InlineData("1.9")]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task Deployment_Fails_WithTheLastAttempt(string version)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes, version);
        await UpdateToCrashAsync(cluster, OneAttempt(intervalSeconds: 3600));

        await cluster.AdvanceAsync(10);
        Assert.Equal((Running, 1), StateOfUpdate(cluster));
        await cluster.AdvanceAsync(20);

        Assert.Equal((Failed, 2), StateOfUpdate(cluster));
    }

    [Fact]
    public async Task Deployment_Continues_WithUnlimitedAttempts()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await UpdateToCrashAsync(cluster, Reverting);

        await cluster.AdvanceAsync(60);

        Assert.Equal((Running, 2), StateOfUpdate(cluster));
    }

    [Fact]
    public async Task Deployment_Continues_IfTheAttemptIsOlderThanItsInterval()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes with { StartDelay = TimeSpan.FromSeconds(20) });
        await UpdateToCrashAsync(cluster, OneAttempt(intervalSeconds: 20));

        await cluster.AdvanceAsync(70);

        Assert.Equal((Running, 2), StateOfUpdate(cluster));
    }

    [Theory]
    [InlineData("2.0", "", NoAttempt + "," + Reverting)]
    [InlineData("2.0", "", NoAttempt + """, "Count": 3, "Update": {"MaxParallel": 1, "AutoRevert": true} """)]
    [InlineData("2.0", "", NoAttempt + """, "Update": {"MaxParallel": 1, "AutoRevert": true, "Canary": 1} """)]
    [InlineData("2.0", SystemType, Reverting)]
    [InlineData("1.11", SystemType, Reverting)]
    public async Task AutoRevert_RollsBack_AtTheFirstAllocationWithoutAnAttempt(string version, string type, string group)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2, JobTimes, version);
        var stable = await UpdateToCrashAsync(cluster, group, type);

        await cluster.AdvanceAsync(3);
        Assert.Equal((RolledBack, 1), StateOfUpdate(cluster));
        await cluster.AdvanceAsync(120);

        Assert.Equal(Enumerable.Repeat(2UL, stable), cluster.Live.Select(alloc => alloc.Job!.Version));
    }

    [Fact]
    public async Task SystemJob_IsPlacedOnceMore_AfterItsDeploymentHasFailed()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterAsync("", SystemType, Crash);

        await cluster.AdvanceAsync(120);

        Assert.Equal(Failed, Assert.Single(cluster.Deployments).StatusDescription);
        Assert.Equal(["failed", "failed"], Tables.RecordsOf(cluster.State.Allocs).Select(alloc => alloc.ClientStatus));
    }

    [Fact]
    public async Task Deployment_Fails_WhileTheUnhealthyAllocationStillRuns()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterJobAsync($$$"""
            {"ID": "web", "TaskGroups": [{"Name": "g", {{{NoAttempt}}}, "Tasks": [
              {"Name": "t", "Driver": "mock_driver"},
              {"Name": "slow", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart"}, "Config": {"run_for": "1h"} }]}]}
            """);

        await cluster.AdvanceAsync(301);

        Assert.Equal((Failed, 1), (cluster.Deployments[0].StatusDescription, cluster.Live.Count));
    }

    [Fact]
    public async Task PausedDeployment_FailsToo()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await UpdateToCrashAsync(cluster, NoAttempt);

        await cluster.Bench.Get<DeploymentActions>().PauseAsync(cluster.Deployments[0].ID, isPaused: true);
        await cluster.AdvanceAsync(3);

        Assert.Equal((Failed, 1), StateOfUpdate(cluster));
    }

    [Fact]
    public async Task AutoRevert_OfAGroupWithAttemptsLeft_DoesNotRollBack()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes);
        await cluster.RegisterJobAsync(TwoGroups(""" "Config": {} """));
        await cluster.AdvanceAsync(60);

        await cluster.RegisterJobAsync(TwoGroups(Crash));
        await cluster.AdvanceAsync(3);

        Assert.Equal((Failed, 1), StateOfUpdate(cluster));

        static string TwoGroups(string task) => $$"""
            {"ID": "web", "TaskGroups": [
              {"Name": "g", {{NoAttempt}}, "Tasks": [{"Name": "t", "Driver": "mock_driver", {{task}} }]},
              {"Name": "h", {{Reverting}}, "Tasks": [{"Name": "t", "Driver": "mock_driver", {{task}} }]}]}
            """;
    }

    private static string OneAttempt(int intervalSeconds) => $$"""
        "ReschedulePolicy": {
          "Attempts": 1, "Unlimited": false, "Interval": {{intervalSeconds}}000000000, "Delay": 15000000000, "DelayFunction": "constant"}
        """;

    /// <summary>Deploys a stable version, and then registers one whose task fails. Returns the number of stable allocations.</summary>
    private static async Task<int> UpdateToCrashAsync(LiveCluster cluster, string group, string type = "")
    {
        await cluster.RegisterAsync(group, type);
        await cluster.AdvanceAsync(60);
        var stable = cluster.Live.Count;
        await cluster.RegisterAsync(group, type, Crash);
        return stable;
    }

    private static (string Description, long Unhealthy) StateOfUpdate(LiveCluster cluster)
    {
        var deployment = cluster.Deployments.Single(one => one.JobVersion == 1);
        return (deployment.StatusDescription, deployment.TaskGroups!["g"].UnhealthyAllocs);
    }
}
