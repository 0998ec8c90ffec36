using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Versions;

/// <summary>What becomes of a job whose allocation is stopped or lost, with simulated clients.</summary>
public sealed class StoppedWorkByVersionTests
{
    [Theory]
    [InlineData("2.0", "batch", "?reschedule=true", 0)]
    [InlineData("1.11", "batch", "?reschedule=true", 0)]
    [InlineData("1.9", "batch", "?reschedule=true", 1)]
    [InlineData("2.0", "batch", "", 1)]
    [InlineData("2.0", "service", "?reschedule=true", 1)]
    public async Task Stop_NeedsAnAttempt_OnlyToRescheduleBatchWorkFromVersion111(string version, string type, string query, int running)
    {
        await using var server = await StartAsync(version);
        await AddNodeAsync(server);
        await RunAsync(server, "work", type, """ "ReschedulePolicy": {"Attempts": 0, "Unlimited": false}, """);

        await StopAsync(server, query);

        Assert.Equal(running, (await RunningAsync(server, "work")).Count);
    }

    [Fact]
    public async Task DelayedReplacement_SurvivesARestore()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await RunAsync(server, "work", "batch", """ "ReschedulePolicy": {"Delay": 600000000000}, """);
        await StopAsync(server, "?reschedule=true");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/waiting");
        await server.SendOkAsync("POST", "/_emulator/snapshots/waiting/restore");

        await AdvanceAsync(server, "7m");
        Assert.Empty(await RunningAsync(server, "work"));

        await AdvanceAsync(server, "90s");
        Assert.Single(await RunningAsync(server, "work"));
    }

    [Theory]
    [InlineData("2.0", "running")]
    [InlineData("1.11", "pending")]
    [InlineData("1.6", "pending")]
    public async Task ServiceWithoutANode_IsPending_UpToVersion111(string version, string expected)
    {
        await using var server = await StartAsync();
        await server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{version}}"}""");
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service");

        await server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/terminate");
        await AdvanceAsync(server, "1m");
        await AddNodeAsync(server, TestServer.OtherId, """ "NodePool": "other", """);

        Assert.Equal(expected, (await server.SendOkAsync("GET", "/v1/job/web")).GetProperty("Status").GetString());
    }

    [Theory]
    [InlineData("2.0", "system", true, 1)]
    [InlineData("1.9", "system", true, 1)]
    [InlineData("2.0", "system", false, 0)]
    [InlineData("2.0", "sysbatch", true, 0)]
    public async Task CancelledForcedDrain_KeepsTheSystemJob_OfAnEligibleNode(string version, string type, bool isEligible, int running)
    {
        await using var server = await StartAsync(version);
        await AddNodeAsync(server);
        await RunAsync(server, "logs", type, """ "Networks": [{"ReservedPorts": [{"Label": "http", "Value": 80}]}], """);
        var path = $"/v1/node/{TestServer.NodeId}/drain";

        await server.SendOkAsync("PUT", path, """{"DrainSpec": {"Deadline": -1}}""");
        await AdvanceAsync(server, "100ms");
        await server.SendOkAsync("PUT", path, isEligible ? """{"MarkEligible": true}""" : "{}");
        await AdvanceAsync(server, "1m");

        Assert.Equal(running, (await RunningAsync(server, "logs")).Count);
    }

    private static async Task StopAsync(TestServer server, string query)
    {
        var id = Assert.Single(await RunningAsync(server, "work")).GetProperty("ID").GetString();
        await server.SendOkAsync("PUT", $"/v1/allocation/{id}/stop{query}");
        await AdvanceAsync(server, "1m");
    }
}
