using NomadNodes.Jobs;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Simulation;

public sealed class GarbageSettingsTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(6, 1)]
    public async Task DownNode_IsKept_ForItsThreshold(int minutes, int left)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { NodeGcThreshold = minutes * Minute });
        await cluster.SilenceAsync(1, silent: true);

        await cluster.AdvanceAsync(301);

        Assert.Equal(left, cluster.State.Nodes.Count);
    }

    [Fact]
    public async Task DeadJob_IsCollected_AtItsOwnInterval()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { JobGcThreshold = Minute, JobGcInterval = Minute });
        await cluster.RegisterAsync("", "\"Type\": \"batch\"");

        await cluster.AdvanceAsync(59);
        Assert.NotNull(cluster.FindJob());
        await cluster.AdvanceAsync(62);

        Assert.Null(cluster.FindJob());
    }

    [Theory]
    [InlineData("service", false, 1)]
    [InlineData("service", true, 2)]
    [InlineData("sysbatch", false, 1)]
    [InlineData("batch", false, 2)]
    [InlineData("batch", true, 1)]
    public async Task EvaluationWithoutAllocations_IsKept_ForTheThresholdOfItsType(string type, bool isBatchShort, int left)
    {
        SimulationSettings settings = isBatchShort ? new() { BatchEvalGcThreshold = Minute } : new() { EvalGcThreshold = Minute };
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, settings);
        var group = type == "service" ? "\"Update\": {\"MaxParallel\": 0}" : "";
        await cluster.RegisterAsync(group, $"\"Type\": \"{type}\"");
        await cluster.RegisterAsync(group, $"\"Type\": \"{type}\"");

        await cluster.AdvanceAsync(301);

        Assert.Equal(left, cluster.Evals.Count);
    }

    [Fact]
    public async Task Deployment_IsKept_ForItsThreshold()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { DeploymentGcThreshold = Minute });
        await cluster.RegisterAsync("");
        await cluster.AdvanceAsync(5);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        Assert.Single(cluster.Deployments);

        await cluster.AdvanceAsync(300);

        Assert.Empty(cluster.Deployments);
    }
}
