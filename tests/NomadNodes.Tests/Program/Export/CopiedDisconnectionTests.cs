using System.Net;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;
using static NomadNodes.Tests.Support.ManualCluster;
using static NomadNodes.Tests.Support.TestServer;

namespace NomadNodes.Tests.Program.Export;

/// <summary>A cluster is copied 20 s after a node has disconnected, so its work still waits for its replacement.</summary>
public sealed class CopiedDisconnectionTests
{
    private const string Service = """ "Disconnect": {"LostAfter": 600000000000},""";

    [Theory]
    [InlineData("service", Service, 0, "9s")]
    [InlineData("service", Service, -24, "29s")]
    [InlineData("batch", Service, -24, "599s")]
    [InlineData("service", """ "Disconnect": {"LostAfter": 600000000000, "Replace": false},""", -24, "599s")]
    public async Task Work_IsReplacedAfterItsDelay(string type, string group, int hoursOfClock, string almostTheDelay)
    {
        await using var copy = await CopyAsync(type, group, hoursOfClock);

        await AdvanceAsync(copy, almostTheDelay);
        var waiting = Assert.Single((await copy.SendOkAsync("GET", "/v1/allocations")).EnumerateArray());
        Assert.Equal("unknown", waiting.GetProperty("ClientStatus").GetString());

        await AdvanceAsync(copy, "20s");
        Assert.Equal(OtherId, Assert.Single(await RunningAsync(copy, "web")).GetProperty("NodeID").GetString());
    }

    [Fact]
    public async Task Wait_IsNoFaultOfTheService()
    {
        await using var copy = await CopyAsync("service", Service, hoursOfClock: -24);

        await AdvanceAsync(copy, "20m");

        Assert.Equal(HttpStatusCode.OK, (await copy.SendAsync("GET", "/_emulator/history/check/run-at-least?job=web&count=1")).Status);
    }

    private static async Task<TestServer> CopyAsync(string type, string group, int hoursOfClock)
    {
        await using var original = await ManualCluster.StartAsync();
        await AddNodeAsync(original);
        await RunAsync(original, "web", type, group);
        await AddNodeAsync(original, OtherId);
        await original.SendOkAsync("PUT", $"/_emulator/node/{NodeId}/silence", """{"Silent": true}""");
        await original.SendOkAsync("PUT", $"/_emulator/node/{NodeId}/expire");
        await AdvanceAsync(original, "20s");
        var now = (await original.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Now").GetDateTimeOffset();

        var copy = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual, Start = now.AddHours(hoursOfClock) },
        });
        await LoadAsync(copy, (await ExportAsync(original)).Seed);
        return copy;
    }
}
