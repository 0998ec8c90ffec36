using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

/// <summary>With a manual clock, only the order of the calls decides whether a lost node is back at once.</summary>
public sealed class SameInstantTests
{
    private const string Agent = $"/_emulator/node/{TestServer.NodeId}";
    private const string Node = $"/v1/node/{TestServer.NodeId}";

    [Theory]
    [InlineData("reboot expire", "down")]
    [InlineData("silence resume expire", "down")]
    [InlineData("reboot expire snapshot restore", "down")]
    [InlineData("silence expire resume", "ready")]
    [InlineData("reboot expire silence resume", "ready")]
    [InlineData("reboot expire reboot", "ready")]
    [InlineData("reboot purge", null)]
    [InlineData("silence resume purge", null)]
    [InlineData("silence purge resume", "ready")]
    public async Task Node_WaitsForItsNextHeartbeat_UnlessItsAgentResumesAfterTheLoss(string calls, string? status)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual },
            Simulation = new() { RejoinAfterPurge = true },
        });
        await AddNodeAsync(server);
        await AdvanceAsync(server, "1m");

        foreach (var call in calls.Split(' '))
        {
            await SendAsync(server, call);
        }

        Assert.Equal(status, await StatusAsync(server));
        await AdvanceAsync(server, "30s");
        Assert.Equal("ready", await StatusAsync(server));
    }

    private static Task<JsonElement> SendAsync(TestServer server, string call) => call switch
    {
        "silence" => server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": true}"""),
        "resume" => server.SendOkAsync("PUT", Agent + "/silence", """{"Silent": false}"""),
        "reboot" => server.SendOkAsync("PUT", Agent + "/reboot", """{"ByService": false}"""),
        "purge" => server.SendOkAsync("PUT", Node + "/purge"),
        "snapshot" => server.SendOkAsync("PUT", "/_emulator/snapshots/s"),
        "restore" => server.SendOkAsync("POST", "/_emulator/snapshots/s/restore"),
        _ => server.SendOkAsync("PUT", $"{Agent}/{call}"),
    };

    private static async Task<string?> StatusAsync(TestServer server) =>
        (await server.SendAsync("GET", Node)).Status == HttpStatusCode.NotFound
            ? null
            : (await server.ReadNodeAsync()).GetProperty("Status").GetString();
}
