using NomadNodes.Model;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>Jobs that have an unknown allocation on node 1, which is disconnected.</summary>
public sealed class DisconnectedWorkTests
{
    private const string Stays = """ "Disconnect": {"LostAfter": 3600000000000, "Replace": false} """;

    private const string ReplacedLater = """
        "Disconnect": {"LostAfter": 3600000000000}, "ReschedulePolicy": {"Delay": 300000000000, "Unlimited": true}
        """;

    [Theory]
    [InlineData(Stays, 2, 2, 1)]
    [InlineData(Stays, 1, 1, 1)]
    [InlineData(Stays, 0, 0, 0)]
    [InlineData(ReplacedLater, 2, 2, 1)]
    [InlineData(ReplacedLater, 1, 1, 1)]
    public async Task ScaleDown_DoesNotCountAnUnknownAllocation(string block, int count, int running, int unknown)
    {
        await using var cluster = await StartWithOneUnknownOfThreeAsync(block);

        await cluster.ScaleAsync(count);
        await cluster.AdvanceAsync(600);

        Assert.Equal((running, unknown), Counts(cluster));
    }

    [Theory]
    [InlineData(Stays, 1, true, DeploymentStatus.Failed)]
    [InlineData(Stays, 2, true, DeploymentStatus.Failed)]
    [InlineData(ReplacedLater, 1, true, DeploymentStatus.Failed)]
    [InlineData(Stays, 1, false, DeploymentStatus.Successful)]
    public async Task DeploymentOfAScaleDown_WaitsForAnUnknownAllocation(string block, int count, bool staysAway, string status)
    {
        await using var cluster = await StartWithOneUnknownOfThreeAsync(block);

        await cluster.ScaleAsync(count);
        await cluster.AdvanceAsync(60);
        await cluster.SilenceAsync(1, silent: staysAway);
        await cluster.AdvanceAsync(900);

        var deployment = cluster.Deployments.MaxBy(one => one.JobVersion)!;
        Assert.Equal((status, count + 1), (deployment.Status, deployment.TaskGroups!["g"].DesiredTotal));
    }

    [Fact]
    public async Task FurtherMissedHeartbeats_EvaluateNoJob()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2);
        await cluster.RegisterAsync(""" "Disconnect": {"LostAfter": 3600000000000} """, """ "Type": "system" """);
        await cluster.AdvanceAsync(60);

        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(600);

        Assert.Equal(NodeStatus.Disconnected, cluster.FindNode(1)!.Status);
        Assert.Equal(Make.Node(1).ID, Assert.Single(cluster.Evals, eval => eval.TriggeredBy == EvalTrigger.NodeUpdate).NodeID);
        Assert.Equal(1, Assert.Single(cluster.Deployments).TaskGroups!["g"].DesiredTotal);
    }

    private static async Task<LiveCluster> StartWithOneUnknownOfThreeAsync(string block)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(block);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterNodeAsync(2);
        await cluster.RegisterAsync($$"""
            "Count": 3, {{block}}, "Affinities": [{"LTarget": "${node.unique.name}", "Operand": "!=", "RTarget": "node-1", "Weight": 100}]
            """);
        await cluster.AdvanceAsync(60);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(60);
        Assert.Equal((2, 1), Counts(cluster));
        return cluster;
    }

    private static (int Running, int Unknown) Counts(LiveCluster cluster) => (
        cluster.Live.Count(alloc => alloc.ClientStatus == AllocClientStatus.Running),
        cluster.Live.Count(alloc => alloc.ClientStatus == AllocClientStatus.Unknown));
}
