using NomadNodes.Model;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation.Drains;

public sealed class DisconnectedDrainTests
{
    private const string Unreplaced = """ "Disconnect": {"LostAfter": 3600000000000, "Replace": false} """;
    private const long TenMinutes = 600_000_000_000;

    [Theory]
    [InlineData("2.0", "disconnected draining: run unknown", "disconnected complete: run unknown")]
    [InlineData("1.9", "down draining: stop unknown, run running", "down complete: stop unknown, run running")]
    public async Task Drain_LastsUntilItsDeadline_AndTheAllocationEndsWhenItsNodeIsBack(string version, string before, string after)
    {
        await using var cluster = await StartAsync(version, Unreplaced, TenMinutes);

        await cluster.AdvanceAsync(590);
        Assert.Equal(before, StateOf(cluster));
        Assert.Equal(
            "web: 1 allocation is unknown, and the node does not respond",
            Assert.Single(new DrainWaits(cluster.State).Of(cluster.FindNode(1)!)).Text);
        await cluster.AdvanceAsync(20);
        Assert.Equal(after, StateOf(cluster));
        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);

        Assert.Equal("ready complete: stop complete, run running", StateOf(cluster));
    }

    [Fact]
    public async Task DrainWithoutDeadline_Ends_WhenTheAllocationIsLost()
    {
        await using var cluster = await StartAsync("2.0", Unreplaced, deadline: 0);

        await cluster.AdvanceAsync(3700);

        Assert.Equal("down complete: stop lost, run running", StateOf(cluster));
    }

    [Fact]
    public async Task Deadline_StopsTheUnknownAllocationOfASystemJob()
    {
        await using var cluster = await StartAsync("2.0", Unreplaced, TenMinutes, """ "Type": "system" """);

        await cluster.AdvanceAsync(610);

        Assert.Equal("down complete: stop unknown, run running", StateOf(cluster));
    }

    private static async Task<LiveCluster> StartAsync(string version, string group, long deadline, string job = "")
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1, version: version);
        await cluster.RegisterAsync(group, job);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterNodeAsync(2);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(60);
        await cluster.DrainAsync(1, new DrainSpec(deadline, IgnoreSystemJobs: false));
        return cluster;
    }

    private static string StateOf(LiveCluster cluster)
    {
        var allocs = Tables.RecordsOf(cluster.State.Allocs).OrderBy(alloc => alloc.CreateIndex);
        var node = cluster.FindNode(1)!;
        return $"{node.Status} {node.LastDrain!.Status}: {string.Join(", ", allocs.Select(Statuses))}";

        static string Statuses(Allocation alloc) => $"{alloc.DesiredStatus} {alloc.ClientStatus}";
    }
}
