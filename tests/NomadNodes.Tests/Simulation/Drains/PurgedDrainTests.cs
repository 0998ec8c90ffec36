using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

public sealed class PurgedDrainTests
{
    [Fact]
    public async Task Drain_GoesOnUntilItsDeadline_IfWhatItWaitedForIsPurged()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("\"Count\":1,\"Update\":{\"MaxParallel\":0}");
        await cluster.DrainAsync(1, new DrainSpec(60 * Make.Second, IgnoreSystemJobs: false));
        await cluster.Bench.SettleAsync();
        Assert.NotNull(cluster.FindNode(1)!.DrainStrategy);

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: true);
        await cluster.AdvanceAsync(30);
        Assert.NotNull(cluster.FindNode(1)!.DrainStrategy);
        await cluster.AdvanceAsync(40);

        Assert.Null(cluster.FindNode(1)!.DrainStrategy);
    }
}
