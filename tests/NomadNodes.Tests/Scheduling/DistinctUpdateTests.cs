using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>A new version of a job obeys distinct_hosts and distinct_property.</summary>
public sealed class DistinctUpdateTests
{
    private const string Rack = "${meta.rack}";

    private readonly World _world = new();

    [Theory]
    [InlineData("distinct_hosts", "", 2, 1)]
    [InlineData("distinct_property", "1", 2, 1)]
    [InlineData("distinct_property", "2", 4, 2)]
    [InlineData("distinct_property", "3", 4, 1)]
    [InlineData("distinct_property", "4", 4, 0)]
    public void Service_MovesOnlyItsSurplus(string operand, string limit, int count, int moved)
    {
        var job = RunOnOneNode(count);
        _world.Put(Make.Node(2, rack: "r2"));

        job = RollOut(job.WithConstraint(Rack, operand, limit));

        Assert.Equal(count + moved, _world.Allocs.Count);
        Assert.Equal(moved, _world.Live.Count(alloc => alloc.NodeName == "node-2"));
        Assert.Equal(Enumerable.Repeat(job.Version, count), _world.Live.Select(alloc => alloc.Job!.Version));
    }

    [Fact]
    public void Service_KeepsRunningAndWaits_IfNoNodeCanTakeTheSurplus()
    {
        var job = RunOnOneNode(count: 3);
        _world.Put(Make.Node(2));

        RollOut(job.WithConstraint("", "distinct_hosts"));

        Assert.Equal(["node-1", "node-1", "node-2"], _world.Live.Select(alloc => alloc.NodeName).Order());
        Assert.Equal(DeploymentStatus.Running, _world.Deployments[^1].Status);
    }

    [Fact]
    public void ChangeOfANode_MovesNothing()
    {
        _world.Put(Make.Node(1, rack: "r1"));
        _world.Put(Make.Node(2, rack: "r2"));
        var job = RollOut(Make.Job(count: 2).WithConstraint(Rack, "distinct_property"));
        _world.Put(Make.Node(2, rack: "r1"));
        _world.Put(Make.Node(3, rack: "r3"));

        Assert.Null(_world.Run(job, EvalTrigger.NodeUpdate).Plan);
    }

    [Theory]
    [InlineData("1", false, 1)]
    [InlineData("2", false, 2)]
    [InlineData("1", true, 1)]
    public void SystemJob_StopsOnlyItsSurplus(string limit, bool changesTask, int inFirstRack)
    {
        for (var i = 1; i <= 4; i++)
        {
            _world.Put(Make.Node(i, rack: i < 4 ? "r1" : "r2"));
        }

        var job = RollOut(Make.Job("agent", JobType.System, update: new UpdateStrategy { MaxParallel = 1 }));
        var changed = changesTask ? job.WithTask(task => task with { User = "other" }) : job;

        job = RollOut(changed.WithConstraint(Rack, "distinct_property", limit));

        var racks = _world.Live.Select(alloc => _world.FindNode(alloc.NodeID)!.Meta!["rack"]).Order();
        Assert.Equal([.. Enumerable.Repeat("r1", inFirstRack), "r2"], racks);
        Assert.All(_world.Live, alloc => Assert.Equal(job.Version, alloc.Job!.Version));
        Assert.Equal(changesTask ? 6 : 4, _world.Allocs.Count);
    }

    private Job RunOnOneNode(int count)
    {
        _world.Put(Make.Node(1));
        return RollOut(Make.Job(count: count, update: new UpdateStrategy { MaxParallel = 1 }));
    }

    private Job RollOut(Job next)
    {
        var job = _world.Put(next);
        for (var round = 0; round < 8; round++)
        {
            _world.Run(job);
            _world.RunClients();
            // The clients report no health for an allocation that was updated in place.
            foreach (var alloc in _world.Live)
            {
                _world.Put(alloc with { DeploymentStatus = new AllocDeploymentStatus { Healthy = true } });
            }
        }

        return job;
    }
}
