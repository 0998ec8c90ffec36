using NomadNodes.Agent;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

public sealed class EvaluationBrokerTests
{
    private const string Large = "\"Count\":3,\"Update\":{\"MaxParallel\":0},\"EphemeralDisk\":{\"SizeMB\":40000}";

    [Fact]
    public async Task Evaluation_WaitsForItsDelay_WhileTimePasses()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        cluster.Bench.Clock.Change(ClockMode.Real, scale: 1);

        await cluster.RegisterAsync(group: "");
        var early = cluster.Live.Count;
        cluster.Bench.RealTime.Advance(TimeSpan.FromMilliseconds(5));
        await cluster.Bench.SettleAsync();

        Assert.Equal(0, early);
        Assert.Single(cluster.Live);
    }

    [Fact]
    public async Task Evaluation_WaitsNoLonger_IfTheClockIsAdvanced()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        cluster.Bench.Clock.Change(ClockMode.Real, scale: 1);
        await cluster.RegisterAsync(group: "");

        await cluster.AdvanceAsync(seconds: 0);

        Assert.Single(cluster.Live);
    }

    [Fact]
    public async Task NewerBlockedEvaluation_TakesThePlace_OfTheOlder()
    {
        await using var cluster = await LiveCluster.StartAsync();
        await cluster.RegisterAsync(Large);
        var older = Assert.Single(cluster.Evals, eval => eval.Status == EvalStatus.Blocked);

        await cluster.RegisterAsync(Large, "\"Meta\":{\"a\":\"b\"}");

        var newer = Assert.Single(cluster.Evals, eval => eval.Status == EvalStatus.Blocked);
        var canceled = cluster.Evals.Single(eval => eval.ID == older.ID);
        Assert.NotEqual(older.ID, newer.ID);
        Assert.Equal(
            (EvalStatus.Canceled, "existing blocked evaluation exists for job \"web\""),
            (canceled.Status, canceled.StatusDescription));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task BlockedEvaluation_IsCanceled_IfTheJobGoes(bool purge)
    {
        await using var cluster = await LiveCluster.StartAsync();
        await cluster.RegisterAsync(Large);

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge);
        await cluster.Bench.SettleAsync();

        Assert.All(cluster.Evals, eval => Assert.True(eval.IsTerminal));
    }

    [Fact]
    public async Task BlockedEvaluation_PlacesTheRest_AsCapacityIsAdded()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Large);
        Assert.Equal(2, cluster.Live.Count);

        await cluster.RegisterNodeAsync(2);
        await cluster.Bench.SettleAsync();

        Assert.Equal(3, cluster.Live.Count);
        Assert.DoesNotContain(cluster.Evals, eval => !eval.IsTerminal);
    }

    [Fact]
    public async Task BlockedEvaluation_IsTried_IfANodeGrows()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Large);
        var node = Make.Node(1) with { SecretID = Guid.Empty.ToString() };

        await cluster.Bench.Get<NodeRegistrar>()
            .RegisterAsync([node with { NodeResources = node.NodeResources! with { Disk = new NodeDiskResources { DiskMB = 200_000 } } }]);
        await cluster.Bench.SettleAsync();

        Assert.Equal(3, cluster.Live.Count);
    }

    [Fact]
    public async Task Evaluations_PileUp_WhileTheBrokerIsPaused()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.Bench.Get<OperatorConfigurations>()
            .SetAsync(new OperatorSchedulerConfiguration { PauseEvalBroker = true }, expected: null);

        await cluster.RegisterAsync(Large);
        await cluster.RegisterAsync(Large, "\"Meta\":{\"a\":\"b\"}");
        await cluster.AdvanceAsync(60);

        Assert.Empty(cluster.Live);
        Assert.Equal([EvalStatus.Pending, EvalStatus.Pending], cluster.Evals.Select(eval => eval.Status));

        await cluster.Bench.Get<OperatorConfigurations>().SetAsync(new OperatorSchedulerConfiguration(), expected: null);
        await cluster.Bench.SettleAsync();

        Assert.Equal(2, cluster.Live.Count);
        Assert.DoesNotContain(cluster.Evals, eval => eval.Status == EvalStatus.Pending);
    }

    [Fact]
    public async Task StoppedSystemJob_KeepsWhatItsDownNodeNeverStopped()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("\"Count\":1", "\"Type\":\"system\"");
        await cluster.AdvanceAsync(1);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(1);
        Assert.Equal(("stop", "running"), cluster.AllocState());

        await cluster.AdvanceAsync(60);

        Assert.Equal(("stop", "running"), cluster.AllocState());
    }

    [Theory]
    [InlineData("{\"MaxParallel\":0}")]
    [InlineData("{\"MaxParallel\":1}")]
    public async Task SystemJobWhoseTasksEnd_IsLeftAlone_BesideAFullNode(string update)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        var full = Make.Node(2) with { SecretID = Guid.Empty.ToString() };
        await cluster.Bench.Get<NodeRegistrar>()
            .RegisterAsync([full with { NodeResources = full.NodeResources! with { Memory = new NodeMemoryResources { MemoryMB = 1 } } }]);

        await cluster.RegisterAsync($"\"Count\":1,\"Update\":{update}", "\"Type\":\"system\"", "\"Config\":{\"run_for\":\"1s\"}");
        await cluster.AdvanceAsync(600);

        Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal(full.ID, Assert.Single(cluster.Evals, eval => eval.Status == EvalStatus.Blocked).NodeID);
    }

    [Theory]
    [InlineData("service")]
    [InlineData("system")]
    public async Task Placement_Ends_IfItsStepIsCancelled(string type)
    {
        // Without components, so that nothing else takes the evaluation.
        var bench = new SimulationBench();
        await bench.Get<NodeRegistrar>().RegisterAsync([Make.Node(1) with { SecretID = Guid.Empty.ToString() }]);
        Assert.Null(
            (await bench.Get<JobWriteService>()
                .RegisterAsync(new JobRegistrationRequest(SentJobs.Canonical(SentJobs.Simple($"\"Type\":\"{type}\""))))).Error);
        var broker = new EvaluationBroker(
            bench.Get<EvaluationWriteService>(),
            bench.Get<RejectedNodes>(),
            bench.Get<NodeAgentStates>(),
            new SimulationSettings { SchedulingDelay = TimeSpan.Zero });
        broker.OnReplaced(bench.Store.Current);
        var context = new SimulationContext(
            bench.Store.Current, bench.Clock.GetUtcNow(), TimeStandsStill: true, SimulationMode.Auto, new SeededRandom(1))
        {
            Version = ApiVersion.Default,
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
            await broker.StepAsync(context with { Cancellation = new CancellationToken(canceled: true) }));
        Assert.Equal(0, bench.Store.Current.Allocs.Count);

        await broker.StepAsync(context);
        Assert.Equal(1, bench.Store.Current.Allocs.Count);
        await bench.DisposeAsync();
    }

    [Fact]
    public async Task BlockedEvaluationOfASystemJob_IsTried_IfItsNodeGrows()
    {
        await using var cluster = await LiveCluster.StartAsync();
        var node = Make.Node(1) with { SecretID = Guid.Empty.ToString() };
        await cluster.Bench.Get<NodeRegistrar>()
            .RegisterAsync([node with { NodeResources = node.NodeResources! with { Memory = new NodeMemoryResources { MemoryMB = 1 } } }]);
        await cluster.RegisterAsync("\"Count\":1", "\"Type\":\"system\"");
        Assert.Empty(cluster.Live);

        await cluster.Bench.Get<NodeRegistrar>().RegisterAsync([node]);
        await cluster.Bench.SettleAsync();

        Assert.Single(cluster.Live);
    }
}
