using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

public sealed class StoppedJobDrainTests
{
    private static readonly DrainSpec NoDeadline = new(0, IgnoreSystemJobs: false);

    [Theory]
    [InlineData("service")]
    [InlineData("batch")]
    public async Task Drain_Completes_IfTheJobThatItWaitsForIsStopped(string type)
    {
        await using var cluster = await StartWaitingDrainAsync(type);

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(10);

        Assert.Equal(DrainStatus.Complete, cluster.FindNode(1)!.LastDrain!.Status);
    }

    [Fact]
    public async Task Drain_Completes_IfTheStateIsLoadedWhileTheJobStops()
    {
        await using var cluster = await StartWaitingDrainAsync("batch");

        await cluster.Bench.Store.ReplaceAsync(static (state, clock) =>
        {
            var write = new WriteTransaction(state, clock);
            var index = write.NextIndex();
            foreach (var stopping in Tables.RecordsOf(state.Allocs))
            {
                write.Allocs.Put(stopping with { DesiredStatus = AllocDesiredStatus.Stop, ModifyIndex = index }, index);
            }

            return write.ToSnapshot();
        });
        await cluster.AdvanceAsync(10);

        Assert.Equal(DrainStatus.Complete, cluster.FindNode(1)!.LastDrain!.Status);
    }

    [Fact]
    public async Task Drain_Completes_IfAnAllocationThatArrivedDuringTheDrainIsStopped()
    {
        // Only a delay keeps the drain of an empty node open until the allocation arrives.
        await using var cluster = await LiveCluster.StartAsync(nodes: 2, new() { DrainDelay = TimeSpan.FromSeconds(1) });
        await cluster.RegisterAsync("\"Count\":1", "\"Type\":\"batch\"", "\"Config\":{\"run_for\":\"10h\"}");
        var alloc = Assert.Single(cluster.Live);
        var empty = alloc.NodeID == cluster.FindNode(1)!.ID ? 2 : 1;
        await cluster.DrainAsync(empty, NoDeadline);
        await cluster.Bench.SettleAsync();

        await cluster.Bench.Store.WriteAsync(write =>
        {
            var index = write.NextIndex();
            var arrived = alloc with { ID = Guid.NewGuid().ToString(), NodeID = cluster.FindNode(empty)!.ID, ModifyIndex = index };
            write.Allocs.Put(arrived, index);
            return index;
        });
        await cluster.AdvanceAsync(5);
        Assert.NotNull(cluster.FindNode(empty)!.DrainStrategy);
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(10);

        Assert.Null(cluster.FindNode(empty)!.DrainStrategy);
    }

    private static async Task<LiveCluster> StartWaitingDrainAsync(string type)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("\"Count\":3", $"\"Type\":\"{type}\"", "\"Config\":{\"run_for\":\"10h\"}");
        await cluster.AdvanceAsync(15);
        await cluster.DrainAsync(1, NoDeadline);
        await cluster.AdvanceAsync(5);
        Assert.NotNull(cluster.FindNode(1)!.DrainStrategy);
        return cluster;
    }
}
