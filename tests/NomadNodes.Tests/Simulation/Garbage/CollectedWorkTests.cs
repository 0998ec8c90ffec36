using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Support;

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

    [Fact]
    public async Task CollectedJob_HasAnEvent()
    {
        await using var server = await ManualCluster.StartAsync();
        await ManualCluster.RunAsync(server, "web", JobType.Service);
        await server.SendOkAsync("DELETE", "/v1/job/web");
        await ManualCluster.AdvanceAsync(server, "1m");
        await using var stream = await server.Client.GetStreamAsync(
            new Uri($"/v1/event/stream?topic=Job&index={server.Index + 1}", UriKind.Relative));

        await ManualCluster.AdvanceAsync(server, "5h");

        using var reader = new StreamReader(stream);
        var line = "";
        while (!line.Contains("JobBatchDeregistered", StringComparison.Ordinal))
        {
            line = (await reader.ReadLineAsync().WaitAsync(Timeouts.Long))!;
        }

        using var batch = JsonDocument.Parse(line);
        var payload = Assert.Single(batch.RootElement.GetProperty("Events").EnumerateArray()).GetProperty("Payload");
        Assert.Equal(("web", true), (payload.GetProperty("Job").GetProperty("ID").GetString(), payload.GetProperty("Deleted").GetBoolean()));
    }

    private static IEnumerable<Allocation> Failed(LiveCluster cluster) =>
        Tables.RecordsOf(cluster.State.Allocs).Where(alloc => alloc.ClientStatus == AllocClientStatus.Failed);
}
