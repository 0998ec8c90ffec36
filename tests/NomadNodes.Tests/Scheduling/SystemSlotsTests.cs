using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>Counts and names that only a seed can have. The recordings cover the others.</summary>
public sealed class SystemSlotsTests
{
    private readonly World _world = new();

    public SystemSlotsTests() => _world.Put(Make.Node(1));

    [Fact]
    public void SystemJob_RunsOnceOnANode_WithAHigherCount() =>
        Assert.Single(_world.Run(_world.Put(Make.Job(type: JobType.System, count: 3))).Plan!.Placed);

    [Fact]
    public void HugeSysbatchCount_FillsTheNode_AndQueuesTheRest()
    {
        var decision = _world.Run(_world.Put(Make.Job(type: JobType.Sysbatch, count: long.MaxValue)));

        Assert.Equal(39, decision.Plan!.Placed.DistinctBy(alloc => alloc.Name).Count());
        Assert.Equal(1_000_000 - 39, decision.Completed!.QueuedAllocations!["g"]);
    }

    [Theory]
    [InlineData(JobType.System, "web.g[1]")]
    [InlineData(JobType.Sysbatch, "web.g[1]")]
    [InlineData(JobType.Sysbatch, "other")]
    public void AllocationWithAnyName_FillsTheOnlySlot(string type, string name)
    {
        var job = _world.Put(Make.Job(type: type));
        _world.Run(job);
        _world.Put(_world.Live[0] with { Name = name });

        Assert.Null(_world.Run(job).Plan);
    }
}
