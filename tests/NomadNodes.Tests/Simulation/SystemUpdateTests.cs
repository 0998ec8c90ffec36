using NomadNodes.Deployments;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Tests.Simulation;

/// <summary>The update of a system job while its nodes leave, return and join.</summary>
public sealed class SystemUpdateTests
{
    private const string Halves = """ "Update": {"MaxParallel": 4, "Canary": 50} """;
    private const string Patient = """ "Disconnect": {"LostAfter": 3600000000000} """;

    [Fact]
    public async Task Update_Continues_WhenTheNodeThatItIsUpdatingIsLost()
    {
        await using var cluster = await BeginUpdateAsync(nodes: 3, """ "Update": {"MaxParallel": 1} """, seconds: 5);

        await LoseAsync(cluster, cluster.Live.Single(alloc => alloc.Job!.Version == 1));

        Assert.Equal(DeploymentStatus.Successful, cluster.Deployments[0].Status);
        Assert.Equal([1UL, 1UL], cluster.Live.Select(alloc => alloc.Job!.Version));
    }

    [Fact]
    public async Task LostCanary_LowersTheNumberOfCanaries()
    {
        await using var cluster = await BeginUpdateAsync(nodes: 3, Halves);
        Assert.Equal(2, StateOf(cluster).DesiredCanaries);

        await LoseAsync(cluster, cluster.Live.First(alloc => alloc.Job!.Version == 1));

        Assert.Equal(1, StateOf(cluster).DesiredCanaries);
        Assert.Null((await cluster.Bench.Get<DeploymentActions>().PromoteAsync(cluster.Deployments[0].ID, groups: null)).Error);
        var canary = Assert.Single(cluster.State.AllocsOfJob(new("default", "web")), alloc => alloc.DeploymentStatus?.Canary == true);
        Assert.Equal(AllocClientStatus.Lost, canary.ClientStatus);
    }

    [Fact]
    public async Task NewNode_AddsNoCanary()
    {
        await using var cluster = await BeginUpdateAsync(nodes: 2, Halves);

        await cluster.RegisterNodeAsync(3);
        await cluster.AdvanceAsync(60);

        Assert.Single(cluster.Live, alloc => alloc.DeploymentStatus!.Canary);
        Assert.Single(cluster.Live, alloc => alloc.Job!.Version == 0);
    }

    [Fact]
    public async Task NewNode_GivesACompleteGroupANewDeadline_WhileAnotherGroupAwaitsItsPromotion()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2, new() { UseJobTimes = true });
        foreach (var revision in (int[])[0, 1])
        {
            var tasks = $$"""[{"Name": "t", "Driver": "mock_driver", "Env": {"V": "{{revision}}"} }]""";
            await cluster.RegisterJobAsync($$"""
                {"ID": "web", "Type": "system", "TaskGroups": [
                    {"Name": "g", "Update": {"MaxParallel": 4}, "Tasks": {{tasks}} },
                    {"Name": "h", {{Halves}}, "Tasks": {{tasks}} }]}
                """);
            await cluster.AdvanceAsync(900);
        }

        await cluster.RegisterNodeAsync(3);
        await cluster.AdvanceAsync(60);

        Assert.Equal(DeploymentStatus.Running, cluster.Deployments[0].Status);
        Assert.Equal(3, StateOf(cluster).HealthyAllocs);
    }

    [Fact]
    public async Task PausedDeployment_WaitsForTheOldVersion_ThoughItCountsEnoughHealthyAllocations()
    {
        await using var cluster = await BeginUpdateAsync(nodes: 2, """ "Update": {"MaxParallel": 1} """, seconds: 0);
        await cluster.Bench.Get<DeploymentActions>().PauseAsync(cluster.Deployments[0].ID, isPaused: true);
        await cluster.AdvanceAsync(60);

        await LoseAsync(cluster, cluster.Live.Single(alloc => alloc.Job!.Version == 1));

        Assert.Equal(StateOf(cluster).DesiredTotal, StateOf(cluster).HealthyAllocs);
        Assert.Equal(DeploymentStatus.Paused, cluster.Deployments[0].Status);
    }

    [Fact]
    public async Task Deployment_IncludesANodeThatReturnsFromADisconnection()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2, new() { Realistic = true });
        await RegisterAsync(cluster, Patient, revision: 0, seconds: 60);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(180);
        await RegisterAsync(cluster, Patient, revision: 1, seconds: 60);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(180);

        Assert.Equal(DeploymentStatus.Successful, cluster.Deployments[0].Status);
        Assert.Equal(2, StateOf(cluster).HealthyAllocs);
    }

    [Fact]
    public async Task NodeThatReturnsAfterTheDeployment_GetsNoCanary()
    {
        const string Group = $"{Halves}, {Patient}";
        await using var cluster = await LiveCluster.StartAsync(nodes: 3, new() { Realistic = true });
        await RegisterAsync(cluster, Group, revision: 0, seconds: 60);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(180);
        await RegisterAsync(cluster, Group, revision: 1, seconds: 60);
        await cluster.Bench.Get<DeploymentActions>().PromoteAsync(cluster.Deployments[0].ID, groups: null);
        await cluster.AdvanceAsync(60);
        await LoseAsync(cluster, cluster.Live.First(alloc => alloc.Job!.Version == 1));
        Assert.Equal(DeploymentStatus.Successful, cluster.Deployments[0].Status);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(180);

        Assert.Equal([1UL, 1UL], cluster.Live.Select(alloc => alloc.Job!.Version));
        Assert.DoesNotContain(cluster.Live, alloc => alloc.DeploymentStatus is { Canary: true });
    }

    [Fact]
    public async Task AllocationOnANewNode_DoesNotCountForThePromotion()
    {
        await using var cluster = await BeginUpdateAsync(nodes: 2, Halves);
        var canary = cluster.Live.Single(alloc => alloc.Job!.Version == 1);
        await cluster.RegisterNodeAsync(3);
        await cluster.AdvanceAsync(60);

        await LoseAsync(cluster, canary, seconds: 0);

        var promotion = await cluster.Bench.Get<DeploymentActions>().PromoteAsync(cluster.Deployments[0].ID, groups: null);
        Assert.Contains("has 0/1 healthy allocations", promotion.Error?.Text, StringComparison.Ordinal);
    }

    private static async Task<LiveCluster> BeginUpdateAsync(int nodes, string group, double seconds = 60)
    {
        var cluster = await LiveCluster.StartAsync(nodes, new() { UseJobTimes = true });
        await RegisterAsync(cluster, group, revision: 0, seconds: 60);
        await RegisterAsync(cluster, group, revision: 1, seconds);
        return cluster;
    }

    private static async Task RegisterAsync(LiveCluster cluster, string group, int revision, double seconds)
    {
        await cluster.RegisterAsync(group, """ "Type": "system" """, $$""" "Env": {"V": "{{revision}}"} """);
        await cluster.AdvanceAsync(seconds);
    }

    private static async Task LoseAsync(LiveCluster cluster, Allocation alloc, double seconds = 60)
    {
        await cluster.Bench.Get<NodeAgents>().ReportStatusAsync(UuidKey.Of(alloc.NodeID), NodeStatus.Down);
        await cluster.AdvanceAsync(seconds);
    }

    private static DeploymentState StateOf(LiveCluster cluster) => cluster.Deployments[0].TaskGroups!["g"];
}
