using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>One evaluation places a canary, and replaces a lost allocation of the old version, which has fewer datacenters.</summary>
public sealed class OldVersionTests
{
    [Theory]
    [InlineData(1000, 2)]
    [InlineData(3000, 1)]
    public void BothVersions_ShareTheRoomOfANode(int cpu, int placed)
    {
        var world = new World();
        world.Put(Make.Node(1));
        world.Put(Make.Node(2));
        var job = Make.Job(count: 2, update: new() { MaxParallel = 1, Canary = 1 }).WithResources(old => old with { CPU = cpu });
        world.Run(world.Put(job));
        world.RunClients();
        world.Put(Make.Node(1) with { Status = NodeStatus.Down });
        world.Put(Make.Node(2) with { SchedulingEligibility = NodeEligibility.Ineligible });
        world.Put(Make.Node(3));

        var decision = world.Run(world.Put(job.WithResources(old => old with { CPU = cpu + 1 }) with { Datacenters = ["dc1", "dc2"] }));

        Assert.Equal(Enumerable.Repeat("node-3", placed), decision.Plan!.Placed.Select(alloc => alloc.NodeName));
        Assert.Equal(2 - placed, decision.Completed!.QueuedAllocations!["g"]);
    }
}
