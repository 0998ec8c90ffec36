using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

/// <summary>A new process infers the machines from the data that it loads.</summary>
public sealed class NewProcessTests : IDisposable
{
    private const string Dead = TestServer.NodeId;
    private const string Live = TestServer.OtherId;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("terminate", null)]
    [InlineData("silence", """{"Silent": true}""")]
    [InlineData("reboot", """{"JoinAfter": "5m"}""")]
    public async Task NodeThatMissedItsHeartbeats_StaysDown_AlsoAfterARestart(string call, string? body)
    {
        await StoreDownNodeAsync(call, body);

        await using var server = await StartAsync();
        await AdvanceAsync(server, "10m");
        await server.RestartAsync();
        await AdvanceAsync(server, "10m");

        Assert.Equal(("down", "ready"), (await StatusAsync(server, Dead), await StatusAsync(server, Live)));
    }

    [Theory]
    [InlineData($"/_emulator/node/{Dead}/reboot", null)]
    [InlineData($"/_emulator/node/{Dead}/silence", """{"Silent": false}""")]
    [InlineData("/_emulator/nodes", $$"""{"ID": "{{Dead}}", "Status": "ready", "Fill": true}""")]
    public async Task Machine_Starts(string path, string? body)
    {
        await StoreDownNodeAsync("terminate");
        await using var server = await StartAsync();

        await server.SendOkAsync("PUT", path, body);
        await AdvanceAsync(server, "10m");

        Assert.Equal("ready", await StatusAsync(server, Dead));
    }

    [Theory]
    [InlineData(false, "10m", "disconnected", Live)]
    [InlineData(false, "2h", "down", Live)]
    [InlineData(true, "10m", "ready", Dead)]
    public async Task MachineOfADisconnectedNode_StaysOff_UntilItIsStarted(bool isStarted, string time, string status, string runsOn)
    {
        await using (var first = await StartAsync())
        {
            await AddNodeAsync(first, Dead);
            await RunAsync(first, "web", "service", """ "Disconnect": {"LostAfter": 3600000000000, "Reconcile": "keep_original"}, """);
            await AddNodeAsync(first, Live);
            await first.SendOkAsync("PUT", $"/_emulator/node/{Dead}/terminate");
            await AdvanceAsync(first, "2m");
        }

        await using var server = await StartAsync();
        if (isStarted)
        {
            await server.SendOkAsync("PUT", $"/_emulator/node/{Dead}/reboot");
        }

        await AdvanceAsync(server, time);

        Assert.Equal(status, await StatusAsync(server, Dead));
        Assert.Equal(runsOn, Assert.Single(await RunningAsync(server, "web")).GetProperty("NodeID").GetString());
    }

    [Fact]
    public async Task PurgedNode_DoesNotJoinAgain()
    {
        await StoreDownNodeAsync("terminate");
        await using var server = await StartAsync();

        await server.SendOkAsync("PUT", $"/v1/node/{Dead}/purge");
        await AdvanceAsync(server, "10m");

        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/nodes")).GetArrayLength());
    }

    [Fact]
    public async Task OwnClient_AlwaysStarts()
    {
        string id;
        await using (var first = await StartAsync(hasClient: true))
        {
            id = (await first.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;
            await first.SendOkAsync("PUT", $"/_emulator/node/{id}/terminate");
            await AdvanceAsync(first, "1m");
            Assert.Equal("down", await StatusAsync(first, id));
        }

        await using var server = await StartAsync(hasClient: true);
        await AdvanceAsync(server, "10m");

        Assert.Equal("ready", await StatusAsync(server, id));
    }

    private static async Task<string?> StatusAsync(TestServer server, string id) =>
        (await server.SendOkAsync("GET", $"/v1/node/{id}")).GetProperty("Status").GetString();

    private async Task StoreDownNodeAsync(string call, string? body = null)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, Dead);
        await AddNodeAsync(server, Live);
        await server.SendOkAsync("PUT", $"/_emulator/node/{Dead}/{call}", body);
        await AdvanceAsync(server, "1m");
        Assert.Equal("down", await StatusAsync(server, Dead));
    }

    private Task<TestServer> StartAsync(bool hasClient = false) => TestServer.StartAsync(settings => settings with
    {
        Data = new DataSettings { Directory = _folder.FullName },
        Clock = new() { Mode = ClockMode.Manual },
        Client = settings.Client with { Enabled = hasClient },
    });
}
