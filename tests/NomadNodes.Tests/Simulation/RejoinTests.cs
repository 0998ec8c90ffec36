using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

public sealed class RejoinTests
{
    private static readonly SimulationSettings Rejoining = new() { RejoinAfterPurge = true };
    private static readonly UuidKey Id = UuidKey.Of(Make.Node(1).ID);

    [Fact]
    public async Task PurgedNode_JoinsAsANewNode_WithItsEligibility()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, Rejoining);
        await cluster.DrainAsync(1, new DrainSpec(0, IgnoreSystemJobs: false));
        var before = cluster.FindNode(1)!;

        await PurgeAsync(cluster);
        await cluster.AdvanceAsync(9);
        Assert.Null(cluster.FindNode(1));
        await cluster.AdvanceAsync(11);

        var node = cluster.FindNode(1)!;
        Assert.Equal(("ready", "ineligible", before.SecretID), (node.Status, node.SchedulingEligibility, node.SecretID));
        Assert.Equal((null, null, "Node registered"), (node.DrainStrategy, node.LastDrain, Assert.Single(node.Events!).Message));
        Assert.True(node.CreateIndex > before.ModifyIndex);
    }

    [Fact]
    public async Task Client_StopsItsLostAllocations_AndGetsNewOnes()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, Rejoining);
        await cluster.RegisterAsync("");
        await cluster.AdvanceAsync(5);

        await PurgeAsync(cluster);
        await cluster.AdvanceAsync(30);

        Assert.Equal(["complete", "running"], Tables.RecordsOf(cluster.State.Allocs).Select(alloc => alloc.ClientStatus).Order());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task SilentAgent_JoinsOnlyWhenItResumes(bool isSilentBeforeThePurge)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, Rejoining);
        await cluster.SilenceAsync(1, isSilentBeforeThePurge);
        await cluster.AdvanceAsync(60);
        await PurgeAsync(cluster);
        await cluster.SilenceAsync(1, silent: true);

        await cluster.AdvanceAsync(600);
        Assert.Null(cluster.FindNode(1));
        await cluster.SilenceAsync(1, silent: false);

        Assert.Equal("ready", cluster.FindNode(1)?.Status);
    }

    [Theory]
    [InlineData("the setting is off")]
    [InlineData("it was reported as down")]
    [InlineData("it is removed")]
    public async Task PurgedNode_StaysAway_If(string reason)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, reason == "the setting is off" ? null : Rejoining);
        var agents = cluster.Bench.Get<NodeAgents>();
        await agents.ReportStatusAsync(Id, reason == "it was reported as down" ? NodeStatus.Down : NodeStatus.Ready);
        await PurgeAsync(cluster);
        if (reason == "it is removed")
        {
            Assert.Null((await agents.RemoveAsync(Id)).Error);
        }

        await cluster.AdvanceAsync(600);

        Assert.Null(cluster.FindNode(1));
        Assert.Equal(0, cluster.Bench.Get<NodeAgentStates>().Count);
    }

    [Fact]
    public async Task ManualSimulation_WaitsForAHeartbeatOfTheTest()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, Rejoining with { Mode = SimulationMode.Manual });
        await PurgeAsync(cluster);
        await cluster.AdvanceAsync(600);
        Assert.Null(cluster.FindNode(1));

        await cluster.Bench.Get<NodeAgents>().HeartbeatAsync(Id);

        Assert.Equal("ready", cluster.FindNode(1)?.Status);
    }

    private static async Task PurgeAsync(LiveCluster cluster) =>
        Assert.Null((await cluster.Bench.Get<NodeWriteService>().PurgeAsync(Make.Node(1).ID)).Error);
}
