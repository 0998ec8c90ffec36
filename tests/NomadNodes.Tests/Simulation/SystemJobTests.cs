using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>What a system job does when nodes come and go.</summary>
public sealed class SystemJobTests
{
    private const string Update = """ "Update": {"MaxParallel": 1, "MinHealthyTime": 30000000000} """;
    private const string SystemType = """ "Type": "system" """;

    private static readonly SimulationSettings JobTimes = new() { UseJobTimes = true };

    [Theory]
    [InlineData("2.0", true)]
    [InlineData("1.11", true)]
    [InlineData("1.9", null)]
    public async Task AllocationOutsideADeployment_IsHealthyAfterTenSeconds(string version, bool? expected)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes, version);
        await cluster.RegisterAsync(Update, SystemType);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterNodeAsync(2);
        await cluster.AdvanceAsync(10);
        Assert.Equal(("", "running", null), StateOn(cluster, 2));
        await cluster.AdvanceAsync(1);

        Assert.Equal(("", "running", expected), StateOn(cluster, 2));
    }

    [Fact]
    public async Task BlockedEvaluation_DoesNotRepeatACrashingTask()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        var full = Make.Node(2);
        await cluster.RegisterNodeAsync(full with { NodeResources = full.NodeResources! with { Memory = new() { MemoryMB = 256 } } });
        await cluster.RegisterAsync(""" "Update": {"MaxParallel": 0} """, SystemType, """ "Config": {"run_for": "1s", "exit_code": 2} """);

        await cluster.AdvanceAsync(600);

        Assert.Single(cluster.Evals, eval => eval.Status == EvalStatus.Blocked);
        Assert.Equal(("run", "failed"), cluster.AllocState());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task BlockedEvaluation_ReplacesTheFailedAllocation_ForWhichItHasWaited(bool collectsGarbage)
    {
        var large = """ "Resources": {"MemoryMB": 5000} """;
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(
            """ "Update": {"MaxParallel": 0} """, SystemType, large + """, "Config": {"run_for": "1m", "exit_code": 2} """);
        await cluster.AdvanceAsync(90);
        await cluster.RegisterJobAsync(
            $$"""{"ID": "other", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "mock_driver", {{large}} }]}]}""");
        await cluster.Bench.Get<JobActions>().EvaluateAsync("default", "web", forceReschedule: false);
        await cluster.AdvanceAsync(10);
        Assert.Equal("other", Assert.Single(cluster.Live).JobID);
        if (collectsGarbage)
        {
            await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);
            Assert.Equal(EvalStatus.Blocked, Assert.Single(cluster.Evals, eval => eval.JobID == "web").Status);
        }

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "other", purge: false);
        await cluster.AdvanceAsync(10);

        Assert.Equal("web", Assert.Single(cluster.Live).JobID);
    }

    [Fact]
    public async Task SysbatchAllocation_HasNoHealth()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, JobTimes with { BatchDuration = TimeSpan.FromHours(1) });
        await cluster.RegisterAsync(""" "Count": 1 """, """ "Type": "sysbatch" """);

        await cluster.AdvanceAsync(60);

        Assert.Equal(("", "running", null), StateOn(cluster, 1));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 1)]
    public async Task FinishedSysbatch_ThatIsStoppedAndSentAgain_RunsOnlyAfterAPurge(bool purge, int expected)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("", """ "Type": "sysbatch" """);
        await cluster.AdvanceAsync(600);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge);

        // The scheduler has not seen the stop yet.
        await cluster.RegisterAsync("", """ "Type": "sysbatch" """);

        Assert.Equal(expected, cluster.Live.Count);
    }

    [Fact]
    public async Task DesiredTotal_FollowsTheNodes_UntilTheDeploymentSucceeds()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2, JobTimes);
        await cluster.RegisterAsync(Update, SystemType);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterAsync(Update, SystemType + """, "Meta": {"version": "2"} """);
        await cluster.AdvanceAsync(5);
        var old = cluster.Live.Single(alloc => alloc.Job!.Version == 0).NodeID == Make.Node(1).ID ? 1 : 2;

        await cluster.RegisterNodeAsync(3);
        await cluster.AdvanceAsync(5);
        Assert.Equal(("running", 3, 0), Progress(cluster));
        await cluster.DrainAsync(old, new DrainSpec(0, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(5);
        Assert.Equal(("running", 2, 0), Progress(cluster));
        await cluster.AdvanceAsync(60);

        Assert.Equal(("successful", 2, 2), Progress(cluster));
    }

    [Theory]
    [InlineData("1.11", false, 1, "Deployment is running but requires manual promotion")]
    [InlineData("1.11", true, 3, "Deployment completed successfully")]
    [InlineData("2.0", false, 3, "Deployment is running")]
    public async Task Canaries_DependOnTheVersion(string version, bool promotesItself, int updated, string description)
    {
        var update = $$""" "Update": {"Canary": 100, "MaxParallel": 1, "AutoPromote": {{(promotesItself ? "true" : "false")}} } """;
        await using var cluster = await LiveCluster.StartAsync(nodes: 3, JobTimes, version);
        await cluster.RegisterAsync(update, SystemType);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterAsync(update, SystemType + """, "Meta": {"version": "2"} """);
        await cluster.AdvanceAsync(1);
        Assert.Equal("Deployment is running", cluster.Deployments[0].StatusDescription);
        await cluster.AdvanceAsync(300);

        Assert.Equal(updated, cluster.Live.Count(alloc => alloc.Job!.Version == 1));
        Assert.Equal(description, cluster.Deployments[0].StatusDescription);
    }

    private static (string DeploymentId, string Status, bool? Healthy) StateOn(LiveCluster cluster, int node)
    {
        var alloc = cluster.Live.Single(alloc => alloc.NodeID == Make.Node(node).ID);
        return (alloc.DeploymentID, alloc.ClientStatus, alloc.DeploymentStatus?.Healthy);
    }

    private static (string Status, long Desired, long Healthy) Progress(LiveCluster cluster)
    {
        var deployment = cluster.Deployments[0];
        return (deployment.Status, deployment.TaskGroups!["g"].DesiredTotal, deployment.TaskGroups["g"].HealthyAllocs);
    }
}
