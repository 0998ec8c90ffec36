using NomadNodes.Allocations;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;
using NomadNodes.Tests.Simulation;

namespace NomadNodes.Tests.Scheduling;

public sealed class IdleSystemJobsTests
{
    private const string SystemType = "\"Type\":\"system\"";

    private readonly IdleSystemJobs _idle = new();

    [Fact]
    public async Task Repeat_GivesTheResultOfTheScheduler_AlsoAfterAShortReboot()
    {
        await using var cluster = await StartAsync();
        await cluster.Bench.Get<NodeAgents>().RebootAsync(UuidKey.Of(Make.Node(2).ID), new(TimeSpan.Zero, TimeSpan.Zero), meta: null);
        await cluster.AdvanceAsync(5);
        var next = NodeUpdate(cluster, 2);

        var repeated = _idle.Repeat(next, cluster.State, ApiVersion.Default, takenAt: null);

        Assert.NotNull(repeated?.Completed);
        Assert.Equal(WireBytes.Of(Decide(next, cluster.State).Completed!), WireBytes.Of(repeated.Completed));
    }

    [Fact]
    public async Task Repeat_AppliesOnlyToNodeUpdates_OfTheSameJobAndVersion()
    {
        await using var cluster = await StartAsync();
        var next = NodeUpdate(cluster, 2);

        Assert.Null(_idle.Repeat(next with { JobID = "other" }, cluster.State, ApiVersion.Default, takenAt: null));
        Assert.Null(_idle.Repeat(next with { TriggeredBy = EvalTrigger.AllocStop }, cluster.State, ApiVersion.Default, takenAt: null));
        Assert.Null(_idle.Repeat(next, cluster.State, ApiVersion.V1_9, takenAt: null));
    }

    [Theory]
    [InlineData("join")]
    [InlineData("drain")]
    [InlineData("failure")]
    [InlineData("update")]
    public async Task Result_IsForgotten_AfterAChange(string change)
    {
        await using var cluster = await StartAsync();

        await (change switch
        {
            "join" => cluster.RegisterNodeAsync(3),
            "drain" => cluster.DrainAsync(1, new DrainSpec(0, IgnoreSystemJobs: true)),
            "failure" => cluster.Bench.Get<ClientWriteService>().SetAsync(UuidKey.Of(Make.Node(1).ID), "web", AllocClientStatus.Failed),
            _ => cluster.RegisterAsync("", SystemType + ",\"Priority\":70"),
        });

        Assert.Null(_idle.Repeat(NodeUpdate(cluster, 3), cluster.State, ApiVersion.Default, takenAt: null));
    }

    private static Evaluation NodeUpdate(LiveCluster cluster, int node) =>
        NewEvaluation.Of(Guid.NewGuid().ToString(), cluster.FindJob()!, EvalTrigger.NodeUpdate, cluster.State.Index, default) with
        {
            NodeID = Make.Node(node).ID,
        };

    private static SchedulingDecision Decide(Evaluation eval, Snapshot state) => Scheduler.Process(
        eval, state, takenAt: null, now: default, new(Guid.NewGuid, new Random(1), "", ApiVersion.Default), new CandidateCache());

    private async Task<LiveCluster> StartAsync()
    {
        var cluster = await LiveCluster.StartAsync(nodes: 2);
        await cluster.RegisterAsync("", SystemType);
        await cluster.AdvanceAsync(60);
        var first = NodeUpdate(cluster, 1);
        _idle.Note(first, cluster.State, ApiVersion.Default, Decide(first, cluster.State));
        return cluster;
    }
}
