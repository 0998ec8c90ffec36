using System.Net;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class PoolsHandleTests
{
    [Theory]
    [ClassData(typeof(Servers))]
    public async Task AddAsync_MakesWhatTheBuilderSays(Reach reach)
    {
        await using var reached = await Reached.StartAsync(reach);
        var pools = reached.Nomad.Pools;

        var pool = await pools.AddAsync(
            "gpu",
            p => p.WithDescription("Graphics").WithMeta("team", "ml").WithMeta("cost", "high").WithScheduler("spread", true));

        Assert.Equal(("gpu", "Graphics", "ml"), (pool.Name, pool.Description, pool.Meta!["team"]));
        Assert.Equal(
            ("spread", true),
            (pool.SchedulerConfiguration!.SchedulerAlgorithm, pool.SchedulerConfiguration.MemoryOversubscriptionEnabled));
        Assert.Equal(["all", "default", "gpu"], (await pools.ListAsync()).Select(one => one.Name).Order());
    }

    [Fact]
    public async Task AddAsync_Replaces_IfItIsThere()
    {
        await using var nomad = await NomadServer.StartAsync();
        var first = await nomad.Pools.AddAsync("gpu", p => p.With("Description", "one"));

        var second = await nomad.Pools.AddAsync("gpu", p => p.WithDescription("two"));

        Assert.Equal(("one", "two"), (first.Description, second.Description));
        Assert.Equal(first.CreateIndex, second.CreateIndex);
        Assert.True(second.ModifyIndex > first.ModifyIndex);
    }

    [Fact]
    public async Task AddAsync_ThrowsWithTheServersErrors_IfItIsRejected()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Edition = Edition.Community);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Pools.AddAsync("gpu", p => p.WithScheduler("spread")));

        Assert.Contains(Assert.Single(error.Errors), error.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<ArgumentException>(() => nomad.Pools.AddAsync(" "));
    }

    [Fact]
    public async Task NodesAsync_ListsThoseInIt()
    {
        await using var nomad = await NomadServer.StartAsync();
        var inside = await nomad.Nodes.AddAsync(n => n.InPool("gpu"));
        await nomad.Nodes.AddAsync();

        Assert.Equal([inside.ID], (await nomad.Pools.NodesAsync("gpu")).Select(node => node.ID));
    }

    [Fact]
    public async Task RemoveAsync_RemovesAnEmptyPoolOnly()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Pools.AddAsync("empty");
        await nomad.Nodes.AddAsync(n => n.InPool("full"));

        await nomad.Pools.RemoveAsync("empty");

        Assert.Null(await nomad.Pools.FindOrNullAsync("empty"));
        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Pools.RemoveAsync("full"));
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await Assert.ThrowsAsync<NomadControlException>(() => nomad.Pools.GetAsync("empty"))).StatusCode);
    }

    [Theory]
    [InlineData(0.9, 0)]
    [InlineData(0.8, 0)]
    [InlineData(0.6, 0)]
    [InlineData(0.4, 1)]
    [InlineData(0.0, 1)]
    public async Task UseAsync_LetsWaitingWorkStart_OnlyIfItFitsBesideTheNewLoad(double share, int expected)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync(n => n.WithResources(cpu: 4000, memory: 8000));
        await nomad.Pools.UseAsync("default", cpu: 0.8);
        await nomad.Jobs.RegisterAsync("web", j => j.WithResources(cpu: 2000, memory: 64));

        await nomad.Pools.UseAsync("default", share);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(expected, (await nomad.Jobs.AllocationsAsync("web")).Count);
        Assert.Equal("complete", Assert.Single(await nomad.Jobs.AllocationsAsync("load-default-1")).ClientStatus);
    }

    [Fact]
    public async Task UseAsync_OccupiesTheNodes_UntilTheNextCall()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = NomadNodes.Settings.ClockMode.Manual);
        await nomad.Nodes.AddAsync(2, (n, i) => n.InPool("gpu").WithResources(cpu: 1000 * (i + 1), memory: 8000));

        var load = await nomad.Pools.UseAsync("gpu", cpu: 0.9);
        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("train", 1, j => j.InPool("gpu").WithResources(cpu: 500, memory: 64)));
        await nomad.Pools.UseAsync("gpu", cpu: 0.1);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(2, load.Count);
        Assert.Contains("train: 0 of 1 placed; 2 nodes evaluated, exhausted: cpu", error.Message, StringComparison.Ordinal);
        Assert.Single(await nomad.Jobs.WaitForRunningAsync("train"));
    }
}
