using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Tests.Scheduling;

/// <summary>
/// Numbers of any size come in with nodes and jobs, stored and imported ones too: none may keep the scheduler busy for ever, nor use up the
/// memory.
/// </summary>
public sealed class LargeNumberTests
{
    private readonly World _world = new();

    [Fact]
    public void Count_IsQueued_AsFarAsMemoryAllows()
    {
        _world.Put(Make.Node(1));

        var decision = _world.Run(_world.Put(Make.Job(count: 2_000_000_000)));

        // 3,900 MHz for allocations of 100 MHz.
        Assert.Equal(39, decision.Plan!.Placed.Count);
        Assert.InRange(decision.Completed!.QueuedAllocations!["g"], 50_000, 1_000_000);
    }

    [Fact]
    public void Canaries_AreBounded_Too()
    {
        var update = new UpdateStrategy { MaxParallel = 1, Canary = 2_000_000_000 };
        _world.Put(Make.Node(1));
        _world.Run(_world.Put(Make.Job(update: update)));
        _world.RunClients();

        var decision = _world.Run(_world.Put(Make.Job(update: update).WithResources(resources => resources with { CPU = 200 })));

        Assert.NotEmpty(decision.Plan!.Placed);
    }

    [Theory]
    [InlineData(4_294_967_296, 0)]
    [InlineData(0, long.MaxValue)]
    [InlineData(long.MaxValue, 0)]
    public void Resources_DoNotFit_BecauseTheirSumIsTooLargeForANumber(long cores, long cpu)
    {
        _world.Put(Make.Node(1));
        var job = Make.Job().WithResources(resources => resources with { Cores = cores, CPU = cpu });
        job = job.WithGroup(group => group with { Tasks = [group.Tasks![0], group.Tasks[0] with { Name = "u" }] });

        Assert.Null(_world.Run(_world.Put(job)).Plan);
    }

    [Fact]
    public void NegativeCores_AreNone()
    {
        _world.Put(Make.Node(1));

        Assert.Single(_world.Run(_world.Put(Make.Job().WithResources(resources => resources with { Cores = long.MinValue }))).Plan!.Placed);
    }

    [Fact]
    public void Ports_OfANode_AreNotMoreThanThereAre()
    {
        var node = Make.Node(1);
        var ranges = string.Join(',', Enumerable.Repeat("1-65534", 1_000_000));

        var capacity = new NodeCapacity(node with
        {
            NodeResources = node.NodeResources! with { MaxDynamicPort = int.MaxValue },
            ReservedResources = node.ReservedResources! with { Networks = new NodeReservedNetworkResources { ReservedHostPorts = ranges } },
        });

        Assert.Equal((65_535, 65_534), (capacity.MaxDynamicPort, capacity.HostPorts.Count));
    }
}
