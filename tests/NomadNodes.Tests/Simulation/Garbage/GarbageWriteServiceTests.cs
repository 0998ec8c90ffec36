using NomadNodes.Allocations;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

public sealed class GarbageWriteServiceTests
{
    private const string Plain = "\"Count\":1,\"Update\":{\"MaxParallel\":0}";

    [Theory]
    [InlineData("batch", "\"Count\":1", false, 3.9, true)]
    [InlineData("batch", "\"Count\":1", false, 4.2, false)]
    [InlineData("service", "\"Count\":0", false, 24, true)]
    [InlineData("service", "\"Count\":1", true, 3.9, true)]
    [InlineData("service", "\"Count\":1", true, 4.2, false)]
    public async Task DeadJob_GoesAfterFourHours_IfItEndedByItselfOrWasStopped(
        string type, string group, bool stop, double hours, bool stays)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(type == "service" ? group + ",\"Update\":{\"MaxParallel\":0}" : group, $"\"Type\":\"{type}\"");
        if (stop)
        {
            await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        }

        await cluster.AdvanceAsync(hours * 3600);

        Assert.Equal(stays, cluster.FindJob() is not null);
    }

    [Fact]
    public async Task FinishedBatch_IsNotRunAgain_ThoughHoursHavePassed()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("\"Count\":1", "\"Type\":\"batch\"");
        await cluster.AdvanceAsync(2 * 3600);

        await cluster.RegisterAsync("\"Count\":1", "\"Type\":\"batch\"");

        Assert.Equal(("run", "complete"), cluster.AllocState());
    }

    [Fact]
    public async Task StoppedAlloc_Stays_WhileItsClientRunsIt()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Plain);
        await cluster.AdvanceAsync(1);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(0.1);

        await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);
        Assert.Equal(("stop", "running"), cluster.AllocState());
        await cluster.AdvanceAsync(1);
        await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);

        Assert.Empty(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Null(cluster.FindJob());
    }

    [Fact]
    public async Task AllocThatNeverStarted_IsNoLongerCounted_WhenItIsRemoved()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Plain);
        await cluster.RegisterAsync("\"Count\":0,\"Update\":{\"MaxParallel\":0}");
        await cluster.AdvanceAsync(0.1);
        Assert.Equal(("stop", "pending"), cluster.AllocState());

        await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);

        Assert.Empty(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal(0, Assert.Single(Tables.RecordsOf(cluster.State.JobSummaries)).Summary!.Values.Single().Starting);
    }

    [Fact]
    public async Task FinishedAllocOfALiveJob_GoesAlone_AndItsDeploymentStays()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 2);
        await cluster.RegisterAsync("\"Count\":2");
        await cluster.AdvanceAsync(60);
        await cluster.DrainAsync(1, new DrainSpec(0, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(60);
        Assert.Contains(Tables.RecordsOf(cluster.State.Allocs), alloc => alloc.IsTerminal);

        await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);

        Assert.Equal(cluster.Live, Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal(2, cluster.Live.Count);
        Assert.Equal("successful", Assert.Single(cluster.Deployments).Status);
        Assert.All(cluster.Live, alloc => Assert.Contains(cluster.Evals, eval => eval.ID == alloc.EvalID));
    }

    [Fact]
    public async Task FinishedWorkOfALiveBatchJob_Stays_AndIsNotDoneAgain()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("\"Count\":2", "\"Type\":\"batch\"", "\"Config\":{\"run_for\":\"3600s\"}");
        await cluster.AdvanceAsync(1);
        var done = cluster.Live[0];
        await cluster.Bench.Get<ClientWriteService>().ReportAsync(
            [new NodeReport(UuidKey.Of(Make.Node(1).ID), [new ClientUpdate(done.ID, AllocClientStatus.Complete, null, done.TaskStates)])]);

        await cluster.Bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced);
        await cluster.RegisterAsync("\"Count\":2", "\"Type\":\"batch\"", "\"Config\":{\"run_for\":\"3600s\"}");

        Assert.Equal(["complete", "running"], Tables.RecordsOf(cluster.State.Allocs).Select(alloc => alloc.ClientStatus).Order());
    }
}
