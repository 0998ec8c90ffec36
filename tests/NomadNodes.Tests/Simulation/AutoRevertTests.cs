using NomadNodes.Deployments;
using NomadNodes.Model;

namespace NomadNodes.Tests.Simulation;

/// <summary>Deployments that fail while the last version of their job was stable.</summary>
public sealed class AutoRevertTests
{
    private const string Group =
        "\"Count\":1,\"Update\":{\"MaxParallel\":1,\"AutoRevert\":true,\"ProgressDeadline\":10000000000,\"MinHealthyTime\":1,"
        + "\"HealthyDeadline\":5000000000}";

    [Fact]
    public async Task LastStableVersion_ComesBack_AsTheNewestOne()
    {
        await using var cluster = await StableAsync(Group);
        await RegisterTooLargeAsync(cluster, Group);
        await FailAsync(cluster);

        await cluster.AdvanceAsync(60);

        var job = cluster.FindJob()!;
        Assert.Equal((2UL, true, 100L), (job.Version, job.Stable, job.TaskGroups![0].Tasks![0].Resources!.CPU));
        Assert.Equal(
            [
                ("successful", "Deployment completed successfully"),
                ("failed", "Failed due to unhealthy allocations - rolling back to job version 0"),
                ("successful", "Deployment completed successfully"),
            ],
            cluster.Deployments.Select(one => (one.Status, one.StatusDescription)));
        Assert.Equal([2UL], cluster.Live.Select(alloc => alloc.Job!.Version));
    }

    [Theory]
    [InlineData(true, "Failed due to unhealthy allocations - no stable job version to auto revert to")]
    [InlineData(false, "Failed due to unhealthy allocations")]
    public async Task Job_StaysAsItIs_WithoutAStableVersionOrAutoRevert(bool reverts, string description)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(reverts ? Group : Group.Replace("true", "false", StringComparison.Ordinal));
        await cluster.AdvanceAsync(0.3);
        await FailAsync(cluster);

        await cluster.AdvanceAsync(60);

        Assert.Equal((0UL, description), (cluster.FindJob()!.Version, Assert.Single(cluster.Deployments).StatusDescription));
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task ScaledJob_KeepsItsCount_IfItsDeploymentFails(string version)
    {
        await using var cluster = await StableAsync(Group, version);

        await cluster.ScaleAsync(100);
        await cluster.AdvanceAsync(60);

        var job = cluster.FindJob()!;
        Assert.Equal((1UL, true, 100L), (job.Version, job.Stable, job.TaskGroups![0].Count));
        Assert.Contains("not rolling back to stable job version 1", cluster.Deployments[0].StatusDescription, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StableVersion_ComesBack_AfterSixNewerOnes()
    {
        await using var cluster = await StableAsync(Group);
        for (var version = 1; version <= 6; version++)
        {
            await cluster.RegisterAsync(Group, task: $$""" "Resources": {"CPU": {{9000 + version}} } """);
        }

        await RegisterTooLargeAsync(cluster, Group);
        await FailAsync(cluster);

        var job = cluster.FindJob()!;
        Assert.Equal((8UL, 100L), (job.Version, job.TaskGroups![0].Tasks![0].Resources!.CPU));
    }

    private static async Task<LiveCluster> StableAsync(string group, string version = "2.0")
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1, version: version);
        await cluster.RegisterAsync(group);
        await cluster.AdvanceAsync(60);
        Assert.True(cluster.FindJob()!.Stable);
        return cluster;
    }

    private static async Task RegisterTooLargeAsync(LiveCluster cluster, string group)
    {
        await cluster.RegisterAsync(group, task: "\"Resources\":{\"CPU\":200}");
        await cluster.AdvanceAsync(0.3);
    }

    private static async Task FailAsync(LiveCluster cluster)
    {
        var deployment = cluster.Deployments[0];
        var alloc = Assert.Single(cluster.Live, alloc => alloc.DeploymentID == deployment.ID);
        var outcome = await cluster.Bench.Get<DeploymentHealth>()
            .SetAsync(new DeploymentAllocHealthRequest { DeploymentID = deployment.ID, UnhealthyAllocationIDs = [alloc.ID] });
        Assert.Null(outcome.Error);
    }
}
