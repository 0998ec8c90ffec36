using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>An allocation with a sticky disk runs on the first node, and its job prefers the second one.</summary>
public sealed class StickyDiskTests
{
    private readonly World _world = new();
    private readonly Job _job;

    public StickyDiskTests()
    {
        _world.Put(Make.Node(1));
        _job = _world.Put(Make.Job().WithGroup(group => group with
        {
            EphemeralDisk = new EphemeralDisk { Sticky = true },
            Affinities = [new Affinity { LTarget = "${meta.rack}", Operand = "=", RTarget = "r2", Weight = 100 }],
        }));
        _world.Run(_job);
        _world.RunClients();
        _world.Put(Make.Node(2, rack: "r2"));
    }

    private Job Larger => _job.WithResources(resources => resources with { CPU = 2000 });

    [Fact]
    public void FailedAllocation_StaysDespiteItsPenalty()
    {
        _world.Put(_world.Live[0] with { ClientStatus = AllocClientStatus.Failed, DesiredTransition = new() { ForceReschedule = true } });

        var placed = Assert.Single(_world.Run(_job).Plan!.Placed);

        Assert.Equal("node-1", placed.NodeName);
        Assert.Equal(-1, Assert.Single(placed.Metrics!.ScoreMetaData!).Scores!["node-reschedule-penalty"]);
    }

    [Fact]
    public void Replacement_LeavesAnIneligibleNode()
    {
        _world.Put(Make.Node(1) with { SchedulingEligibility = NodeEligibility.Ineligible });

        Assert.Equal("node-2", NodeAfterUpdate(Larger));
    }

    [Fact]
    public void Replacement_LeavesANodeThatBreaksAConstraint() =>
        Assert.Equal("node-2", NodeAfterUpdate(Larger.WithConstraint("${meta.rack}", "!=", "r1")));

    [Fact]
    public void Canary_TakesTheBestNode() =>
        Assert.Equal("node-2", NodeAfterUpdate(Larger.WithGroup(group => group with { Update = new() { MaxParallel = 1, Canary = 1 } })));

    [Theory]
    [InlineData(1, "node-2")]
    [InlineData(2, "node-1")]
    public void Replacement_EvictsOnItsNode_OnlyIfAllNodesAreFull(int fullNodes, string expected)
    {
        var preemption = _world.Configuration.Preemption with { ServiceSchedulerEnabled = true };
        _world.Configuration = _world.Configuration with { Preemption = preemption };
        var filler = Make.Job("filler", count: fullNodes).WithResources(resources => resources with { CPU = 3000 });
        _world.Run(_world.Put(filler with { Priority = 10 }));

        Assert.Equal(expected, NodeAfterUpdate(Larger));
    }

    private string NodeAfterUpdate(Job next) => Assert.Single(_world.Run(_world.Put(next)).Plan!.Placed).NodeName;
}
