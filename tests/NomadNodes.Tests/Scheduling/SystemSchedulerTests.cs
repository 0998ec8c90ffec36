using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Tests.Scheduling;

public sealed class SystemSchedulerTests
{
    private readonly World _world = new();

    [Fact]
    public void Process_PlacesOneOnEachNode()
    {
        for (var i = 1; i <= 3; i++)
        {
            _world.Put(Make.Node(i));
        }

        _world.Put(Make.Node(4) with { Datacenter = "dc2" });

        var decision = _world.Run(_world.Put(Make.Job("agent", JobType.System)));

        Assert.Equal("Place 3", decision.Completed.Counts());
        Assert.Equal(["node-1", "node-2", "node-3"], decision.Plan!.Placed.Select(alloc => alloc.NodeName).Order());
        Assert.All(decision.Plan.Placed, alloc => Assert.Equal("agent.g[0]", alloc.Name));
        var metrics = decision.Plan.Placed[0].Metrics!;
        Assert.Equal((1, 3, ""), (metrics.NodesEvaluated, metrics.NodesInPool, metrics.NodePool));
        Assert.Equal(["binpack"], Assert.Single(metrics.ScoreMetaData!).Scores!.Keys);
    }

    [Fact]
    public void Process_PlacesTheCanariesThatTheDeploymentNeeds_AfterAChangeOfTheVersion()
    {
        _world.Put(Make.Node(1));
        _world.Put(Make.Node(2));
        var job = _world.Put(Make.Job("agent", JobType.System, update: new UpdateStrategy { MaxParallel = 1, Canary = 100 }));
        _world.Run(job);
        _world.RunClients();
        job = _world.Put(job.WithTask(task => task with { Env = new Dictionary<string, string> { ["A"] = "1" } }));
        _world.Run(job);
        _world.RunClients();

        _world.Inputs = _world.Inputs with { Version = ApiVersion.V1_11 };

        Assert.Equal(1UL, Updates(_world.Run(job)).Canary);
    }

    [Fact]
    public void Process_ReplacesAPercentageOfNodes_ByCanaries()
    {
        for (var i = 1; i <= 5; i++)
        {
            _world.Put(Make.Node(i));
        }

        var job = _world.Put(Make.Job("agent", JobType.System, update: new UpdateStrategy { MaxParallel = 3, Canary = 40 }));
        _world.Run(job);
        _world.RunClients();
        job = _world.Put(job.WithTask(task => task with { Env = new Dictionary<string, string> { ["A"] = "1" } }));

        var first = _world.Run(job);

        Assert.Equal((5UL, 2UL), (Updates(first).DestructiveUpdate, Updates(first).Canary));
        Assert.All(first.Plan!.Placed, alloc => Assert.True(alloc.DeploymentStatus!.Canary));
        var state = first.Plan.CreatedDeployment!.TaskGroups!["g"];
        Assert.Equal((2L, 5L, 2L), (state.DesiredCanaries, state.DesiredTotal, state.PlacedAllocs));
        _world.RunClients();
        Assert.Null(_world.Run(job).Plan);

        var deployment = _world.Deployments[^1];
        _world.Put(deployment with
        {
            TaskGroups = new Dictionary<string, DeploymentState> { ["g"] = deployment.TaskGroups!["g"] with { Promoted = true } },
        });
        Assert.Equal(3UL, Updates(_world.Run(job)).DestructiveUpdate);
    }

    [Fact]
    public void Process_MakesADeploymentThatIsOver_IfNoNodeWillDo()
    {
        _world.Put(Make.Node(2) with { Drivers = null });
        var job = _world.Put(Make.Job("agent", JobType.System, update: new UpdateStrategy { MaxParallel = 1 }));

        var deployment = _world.Run(job).Plan!.CreatedDeployment!;

        Assert.Equal((DeploymentStatus.Successful, 0L), (deployment.Status, deployment.TaskGroups!["g"].DesiredTotal));
        _world.Put(Make.Node(1));
        var later = _world.Run(job, EvalTrigger.NodeUpdate).Plan!;
        Assert.Single(later.Placed);
        Assert.Null(later.CreatedDeployment);
    }

    [Fact]
    public void Process_ReportsPlaceOfThoseThatHaveOne()
    {
        var job = Running();
        Assert.Equal("Ignore 1, Place 1", _world.Run(job, EvalTrigger.NodeUpdate).Completed.Counts());

        _world.Put(Make.Node(2));

        Assert.Equal("Ignore 1, Place 2", _world.Run(job, EvalTrigger.NodeUpdate).Completed.Counts());
    }

    [Fact]
    public void Process_OnlyLoses_IfANodeGoesDown()
    {
        var job = Running();
        _world.Put(Make.Node(1) with { Status = NodeStatus.Down });

        var decision = _world.Run(job, EvalTrigger.NodeUpdate);

        Assert.Empty(decision.CreatedEvals);
        Assert.Empty(decision.Completed!.PlanAnnotations!.DesiredTGUpdates!);
        Assert.Equal(0, decision.Completed.QueuedAllocations!["g"]);
        Assert.Equal(
            (UpdateReason.Lost, AllocClientStatus.Lost),
            (decision.Plan!.Updated[0].Reason, decision.Plan.Updated[0].Allocation.ClientStatus));
        Assert.Empty(decision.Plan.Placed);
    }

    [Fact]
    public void Process_StopsMarkedAllocs_AsTheirNodeIsTainted()
    {
        var job = Running();
        _world.Put(Make.Node(2));
        _world.Run(job);
        _world.Put(Make.Node(1) with { SchedulingEligibility = NodeEligibility.Ineligible, DrainStrategy = new DrainStrategy() });
        _world.Put(_world.AllocsOnNode(Make.Node(1).ID)[0] with { DesiredTransition = new DesiredTransition { Migrate = true } });

        var decision = _world.Run(job, EvalTrigger.NodeDrain);

        Assert.Equal("Ignore 1, Place 1, Migrate 1", decision.Completed.Counts());
        Assert.Equal("alloc not needed as node is tainted", Assert.Single(decision.Plan!.Updated).Allocation.DesiredDescription);
    }

    [Fact]
    public void Process_LeavesAllocs_OfANodeThatIsIneligible()
    {
        var job = Running();
        _world.Put(Make.Node(1) with { SchedulingEligibility = NodeEligibility.Ineligible });

        Assert.Null(_world.Run(job, EvalTrigger.NodeUpdate).Plan);
    }

    [Fact]
    public void Process_LinksTheOneThatFollowsATerminalOne()
    {
        var job = Running();
        var old = _world.Put(_world.Live[0] with { ClientStatus = AllocClientStatus.Failed });

        var plan = _world.Run(job).Plan!;

        Assert.Equal(old.ID, Assert.Single(plan.Placed).PreviousAllocation);
        var linked = Assert.Single(plan.Updated);
        Assert.Equal(
            (UpdateReason.Linked, plan.Placed[0].ID, false),
            (linked.Reason, linked.Allocation.NextAllocation, linked.MovesAllocModifyIndex));
    }

    [Fact]
    public void Process_SaysNothingOfNodesThatAreFiltered()
    {
        _world.Put(Make.Node(1));
        _world.Put(Make.Node(2, rack: "r2"));

        var decision = _world.Run(_world.Put(Make.Job("agent", JobType.System).WithConstraint("${meta.rack}", "=", "r2")));

        Assert.Equal("Place 1", decision.Completed.Counts());
        Assert.Null(decision.Completed!.FailedTGAllocs);
        Assert.Empty(decision.CreatedEvals);
    }

    [Fact]
    public void Process_BlocksOnceForAllFullNodes()
    {
        _world.Put(Make.Node(1));
        _world.Put(Make.Node(2));

        var decision = _world.Run(_world.Put(Make.Job("agent", JobType.System).WithResources(asked => asked with { MemoryMB = 9000 })));

        Assert.Contains(Assert.Single(decision.CreatedEvals).NodeID, _world.Nodes.Select(node => node.ID));
        Assert.Equal(2, decision.Completed!.QueuedAllocations!["g"]);
        Assert.Equal(1, decision.Completed.FailedTGAllocs!["g"].CoalescedFailures);
    }

    [Fact]
    public void Process_RunsSysbatchOnceOnANode()
    {
        var job = Running(JobType.Sysbatch);
        _world.Put(_world.Live[0] with { ClientStatus = AllocClientStatus.Complete });

        Assert.Null(_world.Run(job).Plan);
        _world.Put(Make.Node(2));
        Assert.Equal("node-2", Assert.Single(_world.Run(job).Plan!.Placed).NodeName);
    }

    [Theory]
    [InlineData(AllocDesiredStatus.Run, AllocClientStatus.Complete)]
    [InlineData(AllocDesiredStatus.Run, AllocClientStatus.Failed)]
    [InlineData(AllocDesiredStatus.Stop, AllocClientStatus.Complete)]
    [InlineData(AllocDesiredStatus.Stop, AllocClientStatus.Running)]
    [InlineData(AllocDesiredStatus.Stop, AllocClientStatus.Lost)]
    [InlineData(AllocDesiredStatus.Evict, AllocClientStatus.Complete)]
    public void Process_RepeatsEndedSysbatch_OnlyForAChangeThatReplacesAllocations(string desired, string client)
    {
        var job = Running(JobType.Sysbatch);
        var ended = _world.Put(_world.Live[0] with { DesiredStatus = desired, ClientStatus = client });
        Assert.Null(_world.Run(job).Plan);

        var inPlace = _world.Run(_world.Put(job with { Priority = 60 }));
        Assert.Equal(("InPlaceUpdate 1", null), (inPlace.Completed.Counts(), inPlace.Plan));

        var replacing = _world.Run(_world.Put(job.WithResources(asked => asked with { CPU = 200 })));
        Assert.Equal("DestructiveUpdate 1", replacing.Completed.Counts());
        Assert.Equal(ended.ID, Assert.Single(replacing.Plan!.Placed).PreviousAllocation);
        Assert.Equal("alloc is being updated due to job update", Assert.Single(replacing.Plan.Updated).Allocation.DesiredDescription);
    }

    [Fact]
    public void Process_RunsFinishedSysbatch_OnlyInItsNewDatacenter()
    {
        var job = Running(JobType.Sysbatch);
        _world.Put(_world.Live[0] with { ClientStatus = AllocClientStatus.Complete });
        _world.Put(Make.Node(2) with { Datacenter = "dc2" });

        var decision = _world.Run(_world.Put(job with { Datacenters = ["dc1", "dc2"] }));

        Assert.Equal("Place 1, InPlaceUpdate 1", decision.Completed.Counts());
        Assert.Equal("node-2", Assert.Single(decision.Plan!.Placed).NodeName);
    }

    [Fact]
    public void Process_RepeatsFinishedSysbatch_WhenTheChangedJobHasRoom()
    {
        var job = Running(JobType.Sysbatch);
        _world.Put(_world.Live[0] with { ClientStatus = AllocClientStatus.Complete });
        var node = _world.Nodes.Single();
        _world.Put(node with { NodeResources = node.NodeResources! with { Memory = new() { MemoryMB = 1 } } });
        job = _world.Put(job.WithResources(asked => asked with { CPU = 200 }));

        var waiting = _world.Run(job);
        Assert.Equal(("DestructiveUpdate 1", 1), (waiting.Completed.Counts(), waiting.Completed!.QueuedAllocations!["g"]));

        _world.Put(node);
        Assert.Single(_world.Run(job).Plan!.Placed);
    }

    [Fact]
    public void Process_StopsOneThatItsNodeMayNotHaveAnyMore()
    {
        var job = Running();

        var decision = _world.Run(_world.Put(job.WithConstraint("${meta.rack}", "=", "r2")));

        Assert.Equal("Stop 1", decision.Completed.Counts());
        Assert.Equal("alloc is being updated due to job update", decision.Plan!.Updated[0].Allocation.DesiredDescription);
    }

    [Fact]
    public void Process_ReplacesOneThatChanged()
    {
        var job = Running();

        var decision = _world.Run(_world.Put(job.WithResources(asked => asked with { CPU = 200 })));

        Assert.Equal("Place 1, DestructiveUpdate 1", decision.Completed.Counts());
        Assert.Equal(decision.Plan!.Placed[0].ID, decision.Plan.Updated[0].Allocation.NextAllocation);
    }

    private static DesiredUpdates Updates(SchedulingDecision decision) => decision.Completed!.PlanAnnotations!.DesiredTGUpdates!["g"];

    private Job Running(string type = JobType.System)
    {
        _world.Put(Make.Node(1));
        var job = _world.Put(Make.Job("agent", type));
        _world.Run(job);
        _world.RunClients();
        return job;
    }
}
