using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>The allocations of a node whose client becomes silent, by type of job and disconnect block.</summary>
public sealed class LostNodeTests
{
    private const string Hour = "\"Config\":{\"run_for\":\"36000s\"}";

    [Theory]
    [InlineData("service", "", "down", "stop lost, run running")]
    [InlineData("batch", "", "down", "stop lost, run running")]
    [InlineData("system", "", "down", "stop lost")]
    [InlineData("sysbatch", "", "down", "run running")]
    [InlineData("service", ",\"Disconnect\":{\"LostAfter\":3600000000000,\"Replace\":false}", "disconnected", "run unknown")]
    [InlineData("service", ",\"Disconnect\":{\"LostAfter\":3600000000000}", "disconnected", "run unknown, run running")]
    [InlineData("system", ",\"Disconnect\":{\"LostAfter\":3600000000000}", "disconnected", "run unknown")]
    [InlineData("service", ",\"Disconnect\":{\"StopOnClientAfter\":600000000000}", "down", "stop lost")]
    public async Task Allocation_Becomes(string type, string disconnect, string nodeStatus, string allocs)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Group(type, disconnect), $"\"Type\":\"{type}\"", Hour);
        await cluster.AdvanceAsync(60);
        if (type is "service" or "batch")
        {
            await cluster.RegisterNodeAsync(2);
        }

        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(300);

        Assert.Equal((nodeStatus, allocs), (cluster.FindNode(1)!.Status, StatesOf(cluster)));
    }

    [Theory]
    [InlineData(570, "stop complete")]
    [InlineData(660, "stop complete, run running")]
    public async Task LostAllocation_IsReplacedAfterStopOnClientAfter_ThoughItsNodeIsBack(int seconds, string allocs)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Group("service", ",\"Disconnect\":{\"StopOnClientAfter\":600000000000}"), task: Hour);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterNodeAsync(2);
        await cluster.Bench.Get<NodeAgents>().ExpireAsync(UuidKey.Of(cluster.FindNode(1)!.ID));

        await cluster.AdvanceAsync(seconds);

        Assert.Equal(allocs, StatesOf(cluster));
    }

    [Fact]
    public async Task Replacement_Stays_IfTheOriginalHasFailedWhileItsNodeWasAway()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(
            Group("service", ",\"Disconnect\":{\"LostAfter\":3600000000000,\"Reconcile\":\"keep_original\"}"),
            task: "\"Config\":{\"run_for\":\"10m\",\"exit_code\":1}");
        await cluster.AdvanceAsync(300);
        await cluster.RegisterNodeAsync(2);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(360);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);

        Assert.Equal("run failed, run running", StatesOf(cluster));
    }

    [Fact]
    public async Task SystemAllocation_IsStartedAnew_WhenItsDisconnectedNodeIsBack()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(Group("system", ",\"Disconnect\":{\"LostAfter\":3600000000000}"), "\"Type\":\"system\"", Hour);
        await cluster.AdvanceAsync(60);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(300);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);

        Assert.Equal(NodeStatus.Ready, cluster.FindNode(1)!.Status);
        Assert.Single(cluster.Live, alloc => alloc.ClientStatus == "running");
    }

    private static string Group(string type, string disconnect) =>
        (type is "service" or "batch" ? "\"Count\":1" : "\"Meta\":{}") + (type == "service" ? ",\"Update\":{\"MaxParallel\":0}" : "")
        + disconnect;

    private static string StatesOf(LiveCluster cluster) =>
        string.Join(
            ", ",
            Tables.RecordsOf(cluster.State.Allocs)
                .OrderBy(alloc => alloc.CreateIndex)
                .Select(alloc => $"{alloc.DesiredStatus} {alloc.ClientStatus}"));
}
