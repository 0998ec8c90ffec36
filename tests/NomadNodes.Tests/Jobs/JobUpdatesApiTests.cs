using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Jobs;

/// <summary>What a change of a job does to the allocations that it does not replace.</summary>
public sealed class JobUpdatesApiTests
{
    [Theory]
    [InlineData("2.0", "failed", "g", 0, "stop")]
    [InlineData("2.0", "complete", "g", 0, "stop")]
    [InlineData("2.0", "failed", "g", 2, "run")]
    [InlineData("1.9", "complete", "g", 0, "run")]
    [InlineData("1.9", "complete", "renamed", 1, "stop")]
    public async Task EndedBatchWork_IsStopped_IfItsGroupIsRemovedOrScaledToZero(
        string version, string status, string group, int count, string expected)
    {
        await using var server = await StartAsync(version);
        await AddNodeAsync(server);
        await RegisterAsync(server, "batch", "g", count: 1);
        var id = Assert.Single(await RunningAsync(server, "web")).GetProperty("ID").GetString();
        await server.SendOkAsync(
            "PUT", $"/_emulator/node/{TestServer.NodeId}/client", $$"""{"Step": "set", "Job": "web", "ClientStatus": "{{status}}"}""");

        await RegisterAsync(server, "batch", group, count);

        Assert.Equal(expected, (await server.SendOkAsync("GET", $"/v1/allocation/{id}")).GetProperty("DesiredStatus").GetString());
    }

    [Theory]
    [InlineData("false", "true", 256)]
    [InlineData("true", "false", 0)]
    public async Task UpdateInPlace_FollowsTheSettingForOversubscription(string before, string after, int expected)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await OversubscribeAsync(before);
        await RegisterAsync(server, "service", "g", count: 1);
        await OversubscribeAsync(after);

        await RegisterAsync(server, "service", "g", count: 2);

        var allocs = await server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations");
        var tasks = allocs.EnumerateArray().Select(alloc => alloc.GetProperty("AllocatedResources").GetProperty("Tasks").GetProperty("t"));
        Assert.Equal([expected, expected], tasks.Select(task => task.GetProperty("Memory").GetProperty("MemoryMaxMB").GetInt32()));

        Task OversubscribeAsync(string isEnabled) =>
            server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", $$"""{"MemoryOversubscriptionEnabled": {{isEnabled}} }""");
    }

    [Fact]
    public async Task StoppedJobWithATaggedVersion_OutlivesItsAllocations()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await RegisterAsync(server, "service", "g", count: 1);
        await server.SendOkAsync("POST", "/v1/job/web/versions/good/tag", """{"Version": 0}""");
        await server.SendOkAsync("DELETE", "/v1/job/web");
        await AdvanceAsync(server, "1m");

        await server.SendOkAsync("PUT", "/v1/system/gc");
        await AdvanceAsync(server, "24h");

        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/jobs")).GetArrayLength());
        Assert.Equal(0, (await server.SendOkAsync("GET", "/v1/allocations")).GetArrayLength());
    }

    [Fact]
    public async Task FinishedBatchJobWithATaggedVersion_KeepsItsWork()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await RegisterAsync(server, "batch", "g", count: 1);
        await server.SendOkAsync("POST", "/v1/job/web/versions/good/tag", """{"Version": 0}""");
        await AdvanceAsync(server, "25h");

        await server.SendOkAsync("PUT", "/v1/system/gc");

        var alloc = Assert.Single((await server.SendOkAsync("GET", "/v1/job/web/allocations")).EnumerateArray());
        Assert.Equal("complete", alloc.GetProperty("ClientStatus").GetString());
    }

    private static async Task RegisterAsync(TestServer server, string type, string group, int count)
    {
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "{{group}}", "Count": {{count}},
             "ReschedulePolicy": {"Unlimited": true, "Attempts": 0, "Delay": 86400000000000, "DelayFunction": "constant"},
             "Tasks": [{"Name": "t", "Driver": "docker", "Resources": {"MemoryMB": 64, "MemoryMaxMB": 256} }]}]} }
            """);
        await AdvanceAsync(server, "1m");
    }
}
