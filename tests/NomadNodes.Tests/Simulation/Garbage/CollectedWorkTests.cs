using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>The regular garbage collection, with the default thresholds of one hour for evaluations and four hours for jobs.</summary>
public sealed class CollectedWorkTests
{
    private const int Hour = 3600;

    [Fact]
    public async Task FailedAllocation_WithoutAttemptsLeft_IsKeptForTheInterval()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        // The second group keeps the job running.
        await cluster.RegisterJobAsync("""
            {"ID": "web", "TaskGroups": [
                {"Name": "g", "Tasks": [{"Name": "t", "Driver": "mock_driver", "Config": {"run_for": "20s", "exit_code": 1} }],
                 "ReschedulePolicy": {"Attempts": 1, "Interval": 10800000000000, "Unlimited": false, "Delay": 5000000000} },
                {"Name": "steady", "Tasks": [{"Name": "t", "Driver": "mock_driver"}]}]}
            """);

        await cluster.AdvanceAsync(2 * Hour);
        var kept = Assert.Single(Failed(cluster));
        await cluster.AdvanceAsync(2 * Hour);

        Assert.NotEmpty(kept.PreviousAllocation);
        Assert.Empty(Failed(cluster));
    }

    [Theory]
    [InlineData(JobType.Batch)]
    [InlineData(JobType.Sysbatch)]
    public async Task LongJob_IsKeptForTheThreshold_AfterItsEnd(string type)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("", $""" "Type": "{type}" """, """ "Config": {"run_for": "5h"} """);

        await cluster.AdvanceAsync(8.9 * Hour);
        Assert.Equal(JobStatus.Dead, cluster.FindJob()?.Status);
        await cluster.AdvanceAsync(0.3 * Hour);

        Assert.Null(cluster.FindJob());
    }

    private static IEnumerable<Allocation> Failed(LiveCluster cluster) =>
        Tables.RecordsOf(cluster.State.Allocs).Where(alloc => alloc.ClientStatus == AllocClientStatus.Failed);
}
