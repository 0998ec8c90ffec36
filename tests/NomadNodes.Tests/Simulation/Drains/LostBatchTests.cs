using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation.Drains;

/// <summary>A drain stops a batch allocation, and the node is lost before its task has ended.</summary>
public sealed class LostBatchTests
{
    private static readonly SimulationSettings Slow = new() { BatchDuration = TimeSpan.FromHours(1), StopDelay = TimeSpan.FromHours(1) };

    [Theory]
    [InlineData("2.0", false, 0)]
    [InlineData("2.0", true, 0)]
    [InlineData("1.11", false, 1)]
    [InlineData("1.11", true, 1)]
    [InlineData("1.9", false, 1)]
    [InlineData("1.9", true, 1)]
    public async Task Work_IsReplaced_OnlyInOlderVersions(string version, bool isPurged, int replacements)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, Slow, version);
        await cluster.RegisterAsync("\"Count\": 1", "\"Type\": \"batch\"");
        await cluster.AdvanceAsync(5);
        await cluster.RegisterNodeAsync(2);
        await cluster.DrainAsync(1, new DrainSpec(1_000_000_000, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(5);

        await (isPurged ? cluster.Bench.Get<NodeWriteService>().PurgeAsync(Make.Node(1).ID) : cluster.SilenceAsync(1, silent: true));
        await cluster.AdvanceAsync(120);

        Assert.Single(Tables.RecordsOf(cluster.State.Allocs), alloc => alloc.ClientStatus == AllocClientStatus.Lost);
        Assert.Equal(replacements, cluster.Live.Count);
    }
}
