using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>The uptime and the identity follow the machine, and not the changes of its node.</summary>
public sealed class MachineAgeTests : IAsyncLifetime
{
    private const string Id = TestServer.NodeId;
    private const long Hour = 3600;

    private readonly TestServer _server = new(settings => settings with
    {
        Clock = new ClockSettings { Mode = ClockMode.Manual },
        Simulation = new SimulationSettings { RejoinAfterPurge = true },
    });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("add 1h drain 1h", 600 + (2 * Hour))]
    [InlineData("add 1h purge 1h", 600 + (2 * Hour))]
    [InlineData("add 1h reboot 90s drain 10s", 40)]
    [InlineData("add 1h reboot purge 90s", 30)]
    [InlineData("boot 90s drain 10s", 40)]
    [InlineData("add 1h drain save reboot 1h restore", 600 + Hour)]
    [InlineData("add 1h drain reset 1h add", 600)]
    public async Task Uptime_CountsFromTheBoot(string steps, long seconds)
    {
        await RunAsync(steps);

        Assert.Equal(seconds, (await _server.SendOkAsync("GET", $"/v1/client/stats?node_id={Id}")).GetProperty("Uptime").GetInt64());
    }

    [Theory]
    [InlineData("15h drain reboot 2m", 0)]
    [InlineData("16h", 16)]
    [InlineData("30h drain 30h", 48)]
    public async Task Identity_IsRenewed_AfterTwoThirdsOfItsTtl(string steps, int hours)
    {
        await RunAsync("add");
        var first = await ClaimsAsync();

        await RunAsync(steps);

        var later = await ClaimsAsync();
        Assert.Equal(first.GetProperty("iat").GetDouble() + (hours * Hour), later.GetProperty("iat").GetDouble());
        Assert.Equal(first.GetProperty("exp").GetDouble() + (hours * Hour), later.GetProperty("exp").GetDouble());
        Assert.Equal(hours == 0, first.GetProperty("jti").GetString() == later.GetProperty("jti").GetString());
    }

    private async Task<JsonElement> ClaimsAsync() =>
        (await _server.SendOkAsync("GET", $"/v1/client/identity?node_id={Id}")).GetProperty("Claims");

    private async Task RunAsync(string steps)
    {
        const string Node = $$"""{"ID": "{{Id}}", "Status": "ready"}""";
        foreach (var step in steps.Split(' '))
        {
            await (step switch
            {
                "add" => _server.SendOkAsync("PUT", "/_emulator/nodes", Node),
                "boot" => _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Nodes": [{{Node}}], "JoinAfter": "1m"}"""),
                "drain" => _server.SendOkAsync("PUT", $"/v1/node/{Id}/drain", """{"DrainSpec": {}}"""),
                "purge" => _server.SendOkAsync("PUT", $"/v1/node/{Id}/purge"),
                "reboot" => _server.SendOkAsync("PUT", $"/_emulator/node/{Id}/reboot", """{"JoinAfter": "1m"}"""),
                "save" => _server.SendOkAsync("PUT", "/_emulator/snapshots/a"),
                "restore" => _server.SendOkAsync("POST", "/_emulator/snapshots/a/restore"),
                "reset" => _server.SendOkAsync("POST", "/_emulator/reset"),
                _ => _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{step}}"}"""),
            });
        }
    }
}
