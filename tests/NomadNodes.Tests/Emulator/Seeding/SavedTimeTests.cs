using System.Globalization;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;
using static NomadNodes.Tests.Support.TestServer;

namespace NomadNodes.Tests.Emulator.Seeding;

/// <summary>A loaded state has times that this server's clock never shows.</summary>
public sealed class SavedTimeTests
{
    [Fact]
    public async Task UnknownWork_IsLostAfterItsDelay_AlsoIfItsTimeHasNanoseconds()
    {
        await using var server = await ManualCluster.StartAsync();
        // This is ten minutes before the start of the clock.
        await LoadUnknownWorkAsync(server, """ "ModifyTime": 1767225000123456789 """);

        await AdvanceAsync(server, "49m");
        Assert.Empty(await RunningAsync(server, "report"));
        await AdvanceAsync(server, "2m");

        Assert.Equal(OtherId, Assert.Single(await RunningAsync(server, "report")).GetProperty("NodeID").GetString());
    }

    [Theory]
    [InlineData("")]
    [InlineData(""", "Time": "0001-01-02T00:00:00Z" """)]
    [InlineData(""", "Time": "9999-12-31T23:59:59Z" """)]
    public async Task EarlierStateOfUnknownWork_CanHaveAnyTime(string time)
    {
        await using var server = await ManualCluster.StartAsync();

        await LoadUnknownWorkAsync(server, $$"""
            "ModifyTime": 1798761600000000000,
            "AllocStates": [{"Field": 0, "Value": "running"{{time}} }, {"Field": 0, "Value": "unknown", "Time": "2027-01-01T00:00:00Z"}]
            """);

        Assert.Single((await server.SendOkAsync("GET", $"/v1/node/{NodeId}/allocations")).EnumerateArray());
        await server.SendOkAsync("GET", "/_emulator/state");
    }

    [Fact]
    public async Task UnknownWork_FromTheEndOfTheCalendar_IsLostAfterItsDelay()
    {
        await using var server = await ManualCluster.StartAsync();
        await LoadUnknownWorkAsync(server, """
            "ModifyTime": 1798761600000000000, "AllocStates": [{"Field": 0, "Value": "unknown", "Time": "9999-12-31T23:30:00Z"}]
            """);

        await AdvanceAsync(server, "62m");

        Assert.Single(await RunningAsync(server, "report"));
    }

    [Fact]
    public async Task Deployment_FailsAtItsDeadline_AlsoIfThatHasNanoseconds()
    {
        await using var server = await ManualCluster.StartAsync();
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service", """ "Count": 2, "Constraints": [{"Operand": "distinct_hosts"}],""");
        var state = JsonNode.Parse((await server.SendAsync("GET", "/_emulator/state")).Text)!;
        var group = state["Deployments"]![0]!["TaskGroups"]!["g"]!;
        var deadline = (DateTimeOffset)group["RequireProgressBy"]!;
        group["RequireProgressBy"] = deadline.UtcDateTime.ToString("s", CultureInfo.InvariantCulture) + ".123456789Z";
        await server.SendOkAsync("PUT", "/_emulator/state", state.ToJsonString());

        await AdvanceAsync(server, "15m");

        Assert.Equal("failed", (await server.SendOkAsync("GET", "/v1/job/web/deployment")).GetProperty("Status").GetString());
    }

    private static async Task LoadUnknownWorkAsync(TestServer server, string members) =>
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Fill": true, "Nodes": [{"ID": "{{NodeId}}", "Status": "disconnected"}, {"ID": "{{OtherId}}", "Status": "ready"}],
             "Jobs": [{"ID": "report", "Type": "batch", "Evaluate": true, "TaskGroups": [
               {"Name": "g", "Disconnect": {"LostAfter": 3600000000000}, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
             "Allocs": [{"JobID": "report", "NodeID": "{{NodeId}}", "ClientStatus": "unknown", {{members}} }]}
            """);
}
