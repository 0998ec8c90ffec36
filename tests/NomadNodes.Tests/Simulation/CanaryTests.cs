using NomadNodes.Allocations;
using NomadNodes.Deployments;
using NomadNodes.Model;

namespace NomadNodes.Tests.Simulation;

/// <summary>Only canaries run a new version before its promotion, whatever happens to the nodes.</summary>
public sealed class CanaryTests
{
    [Theory]
    [InlineData("")]
    [InlineData(""", "Disconnect": {"LostAfter": 3600000000000}""")]
    public async Task AllocationsOfASilentNode_AreReplacedInTheirOwnVersion(string disconnect)
    {
        await using var cluster = await StartAsync(""" "Update": {"Canary": 1} """ + disconnect);
        await cluster.RegisterNodeAsync(2);

        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(120);

        var running = cluster.Live.Where(alloc => alloc.ClientStatus == AllocClientStatus.Running).ToList();
        Assert.Equal(3, running.Count(alloc => alloc.Job!.Version == 0));
        Assert.All(running.Where(alloc => alloc.Job!.Version == 1), alloc => Assert.True(alloc.DeploymentStatus!.Canary));
    }

    [Fact]
    public async Task AllAllocationsLost_NothingIsPlaced_AndNothingCanBePromoted()
    {
        await using var cluster = await StartAsync(""" "Update": {"Canary": 1} """);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(60);

        await cluster.RegisterNodeAsync(2);
        await cluster.AdvanceAsync(60);

        Assert.Empty(cluster.Live);
        var promotion = await cluster.Bench.Get<DeploymentActions>().PromoteAsync(cluster.Deployments[0].ID, null);
        Assert.Contains("has 0/1 healthy allocations", promotion.Error?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ForcedDrain_MovesTheOldVersion_AndEndsWithAtMostOneCanary()
    {
        await using var cluster = await StartAsync(""" "Update": {"Canary": 1} """);
        await cluster.RegisterNodeAsync(2);

        await cluster.DrainAsync(1, new DrainSpec(-1, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(60);

        Assert.Equal([0UL, 0UL, 0UL], cluster.Live.Where(alloc => !alloc.DeploymentStatus!.Canary).Select(alloc => alloc.Job!.Version));
        Assert.InRange(cluster.Live.Count, 3, 4);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    public async Task CanaryThatIsStopped_IsReplacedByOneOfItsName(int canaries)
    {
        await using var cluster = await StartAsync($$""" "Update": {"Canary": {{canaries}} } """);
        var names = Canaries().Select(alloc => alloc.Name).ToList();

        await cluster.Bench.Get<AllocationStops>().StopAsync(Canaries().First().ID, noShutdownDelay: false);
        await cluster.AdvanceAsync(60);

        Assert.Equal(canaries, names.Distinct().Count());
        Assert.Equal(names, Canaries().Select(alloc => alloc.Name));

        IEnumerable<Allocation> Canaries() =>
            cluster.Live.Where(alloc => alloc.DeploymentStatus!.Canary).OrderBy(alloc => alloc.Name, StringComparer.Ordinal);
    }

    [Fact]
    public async Task CanaryThatIsNeverHealthy_IsReplacedByACanary_AndStopsNoOldAllocation()
    {
        await using var cluster = await StartAsync(
            """ "Update": {"Canary": 1} """, """ "Config": {"run_for": "1s", "exit_code": 1} """);

        await cluster.AdvanceAsync(300);

        var allocs = cluster.State.AllocsOfJob(new("default", "web")).ToLookup(alloc => alloc.Job!.Version);
        Assert.All(allocs[0], alloc => Assert.False(alloc.IsTerminal));
        Assert.All(allocs[1], alloc => Assert.True(alloc.DeploymentStatus!.Canary));
        Assert.InRange(allocs[1].Count(), 2, 10);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(900)]
    public async Task FailedCanary_StopsNoOldAllocation_WhenTheNextVersionComes(int seconds)
    {
        const string Update = """ "Update": {"Canary": 1} """;
        await using var cluster = await StartAsync(Update, """ "Config": {"run_for": "15s", "exit_code": 1} """);
        await cluster.AdvanceAsync(seconds);

        await cluster.RegisterAsync(""" "Count": 3,""" + Update, task: """ "Env": {"V": "2"} """);
        await cluster.AdvanceAsync(60);

        Assert.Equal([0UL, 0, 0, 2], cluster.Live.Select(alloc => alloc.Job!.Version).Order().AsEnumerable());
    }

    private static async Task<LiveCluster> StartAsync(string group, string newTask = """ "Env": {"V": "1"} """)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = true });
        await cluster.RegisterAsync(""" "Count": 3,""" + group);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterAsync(""" "Count": 3,""" + group, task: newTask);
        await cluster.AdvanceAsync(20);
        return cluster;
    }
}
