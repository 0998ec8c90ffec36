using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>Batch work whose node is disconnected for a while.</summary>
public sealed class AwayBatchTests
{
    private const string Replaced = """ "Disconnect": {"LostAfter": 3600000000000} """;
    private const string NotReplaced = """ "Disconnect": {"LostAfter": 3600000000000, "Replace": false} """;
    private const string NoAttempts = """, "ReschedulePolicy": {"Attempts": 0, "Unlimited": false} """;

    [Theory]
    [InlineData("2.0", "unknown")]
    [InlineData("1.11", "unknown")]
    [InlineData("1.9", "unknown, running")]
    public async Task Work_IsReplaced_WhenItIsLost(string version, string whileDisconnected)
    {
        await using var cluster = await DisconnectAsync(Replaced, """ "run_for": "10h" """, version);
        Assert.Equal(whileDisconnected, StatusesOf(cluster));

        await cluster.AdvanceAsync(3600);

        Assert.Equal("lost, running", StatusesOf(cluster));
    }

    [Theory]
    [InlineData("2.0", NotReplaced, "dead")]
    [InlineData("1.11", NotReplaced, "dead")]
    [InlineData("1.9", NotReplaced, "pending")]
    [InlineData("2.0", Replaced + NoAttempts, "dead")]
    [InlineData("2.0", Replaced, "pending")]
    [InlineData("2.0", NotReplaced + """, "Count": 2 """, "dead")]
    public async Task FinishedJob_IsDead_IfTheReconnectHasCancelledItsTimeout(string version, string group, string status)
    {
        await using var cluster = await DisconnectAsync(group, """ "run_for": "15m" """, version);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(900);

        Assert.Empty(cluster.Live);
        Assert.Equal(status, cluster.FindJob()!.Status);
    }

    [Theory]
    [InlineData(""" "run_for": "3m" """, "complete")]
    [InlineData(""" "run_for": "3m", "exit_code": 1 """, "failed")]
    [InlineData(""" "run_for": "10h" """, "running")]
    public async Task FirstReport_ShowsWhetherTheWorkHasEnded(string config, string status)
    {
        await using var cluster = await DisconnectAsync(NotReplaced + NoAttempts, config);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);

        var alloc = Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal(status, alloc.ClientStatus);
        // A second report would have added its events after this one.
        Assert.Equal("Reconnected", alloc.TaskStates!["t"].Events![^1].Type);
    }

    [Theory]
    [InlineData("3m", "failed")]
    [InlineData("10h", "complete")]
    public async Task StoppedWork_IsKilledOnlyIfItStillRuns(string runFor, string status)
    {
        var config = $""" "run_for": "{runFor}", "exit_code": 1 """;
        await using var cluster = await DisconnectAsync(NotReplaced, config);
        await RegisterAsync(cluster, NotReplaced + """, "Count": 0 """, config);
        await cluster.AdvanceAsync(1);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(60);

        Assert.Equal(("stop", status), cluster.AllocState());
    }

    /// <summary>Runs the job on the first of two nodes, which is then silent for five minutes.</summary>
    private static async Task<LiveCluster> DisconnectAsync(string group, string config, string version = "2.0")
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1, version: version);
        await RegisterAsync(cluster, group, config);
        await cluster.AdvanceAsync(60);
        await cluster.RegisterNodeAsync(2);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(300);
        Assert.Equal(NodeStatus.Disconnected, cluster.FindNode(1)!.Status);
        return cluster;
    }

    private static Task RegisterAsync(LiveCluster cluster, string group, string config) =>
        cluster.RegisterAsync(group, """ "Type": "batch" """, $$""" "Config": { {{config}} } """);

    private static string StatusesOf(LiveCluster cluster) =>
        string.Join(", ", Tables.RecordsOf(cluster.State.Allocs).OrderBy(alloc => alloc.CreateIndex).Select(alloc => alloc.ClientStatus));
}
