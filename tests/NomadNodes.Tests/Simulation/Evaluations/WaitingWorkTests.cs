using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Simulation;

/// <summary>Each node has room for one allocation of these jobs.</summary>
public sealed class WaitingWorkTests
{
    private const string Disk = """ "NodeResources": {"Disk": {"DiskMB": 100000} }, """;
    private const string Large = """ "EphemeralDisk": {"SizeMB": 60000}, """;

    [Fact]
    public async Task BlockedJob_StartsAfterThePurgeOfAnother()
    {
        await using var server = await StartFullAsync();

        await server.SendOkAsync("DELETE", "/v1/job/web?purge=true");
        await AdvanceAsync(server, "5s");

        Assert.Single(await RunningAsync(server, "waiting"));
    }

    [Fact]
    public async Task FailedWork_IsReplacedAtOnce_IfRoomComesAfterAnAttempt()
    {
        await using var server = await StartFullAsync();
        await FailAsync(server);
        await AdvanceAsync(server, "40s");
        Assert.Single(await RunningAsync(server, "waiting"));

        await AddNodeAsync(server, TestServer.OtherId, Disk);
        await AdvanceAsync(server, "5s");

        Assert.Single(await RunningAsync(server, "web"));
    }

    [Fact]
    public async Task FailedWork_WaitsForItsDelay_IfRoomComesBeforeAnAttempt()
    {
        await using var server = await StartFullAsync();
        await FailAsync(server);
        await AdvanceAsync(server, "5s");

        await AddNodeAsync(server, TestServer.OtherId, Disk);
        await AdvanceAsync(server, "20s");
        Assert.Empty(await RunningAsync(server, "web"));
        await AdvanceAsync(server, "10s");

        Assert.Single(await RunningAsync(server, "web"));
    }

    /// <summary>A healthy allocation that fails in a deployment gets no follow-up evaluation.</summary>
    [Fact]
    public async Task FailedWork_WithoutAFollowUp_IsReplacedAtOnce_IfRoomComesAfterAnAttempt()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: Disk);
        await RunAsync(server, "web", "service", Large + """ "Count": 3, """);
        await FailAsync(server);
        await AdvanceAsync(server, "1m");
        // The second allocation has taken the room. The new version ends the deployment, so the failed one is due.
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "TaskGroups": [{ {{Large}} "Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);
        await AdvanceAsync(server, "5s");
        Assert.Single(await RunningAsync(server, "web"));

        await AddNodeAsync(server, TestServer.OtherId, Disk);
        await AdvanceAsync(server, "5s");

        Assert.Equal(2, (await RunningAsync(server, "web")).Count);
    }

    /// <summary>An allocation that fails in a deployment has no follow-up evaluation, but keeps its place in the next update.</summary>
    [Fact]
    public async Task FailedWork_HasItsTurnInAnUpdate_ByItsName()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: Disk);
        await RunAsync(server, "web", "service", Large + """ "Count": 3, """);
        await AddNodeAsync(server, TestServer.OtherId, Disk);
        await AdvanceAsync(server, "1m");
        await FailAsync(server);
        await AdvanceAsync(server, "5s");

        await server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "Meta": {"version": "2"},
             "TaskGroups": [{ {{Large}} "Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);
        await AdvanceAsync(server, "1ms");

        var second = Assert.Single(await RunningAsync(server, "web"), alloc => alloc.GetProperty("Name").GetString() == "web.g[1]");
        Assert.Equal("run", second.GetProperty("DesiredStatus").GetString());
    }

    private static async Task<TestServer> StartFullAsync()
    {
        var server = await StartAsync();
        await AddNodeAsync(server, members: Disk);
        await RunAsync(server, "web", "service", Large);
        await RunAsync(server, "waiting", "service", Large);
        Assert.Empty(await RunningAsync(server, "waiting"));
        return server;
    }

    private static async Task FailAsync(TestServer server) => await server.SendOkAsync(
        "PUT", $"/_emulator/node/{TestServer.NodeId}/client", """{"Step": "set", "Job": "web", "ClientStatus": "failed"}""");
}
