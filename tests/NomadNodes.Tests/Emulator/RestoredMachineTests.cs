using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A machine keeps its phase through a restore and a restart of the server.</summary>
public sealed class RestoredMachineTests : MachineTest
{
    [Fact]
    public async Task TerminatedMachine_OfTheLocalClient_StaysOff_ThroughARestoreAsNomad()
    {
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with { Client = new ClientSettings { Enabled = true } }));
        var id = (await Server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/ready");
        await Server.SendOkAsync("PUT", $"/_emulator/node/{id}/terminate");

        await RestoreAsync("ready", asNomad: true);

        await StatusAfterAsync("1m");
        Assert.Equal("down", (await Server.ReadNodeAsync(id)).GetProperty("Status").GetString());
    }

    [Theory]
    [InlineData("terminate", null, "0s", "down")]
    [InlineData("terminate", null, "1m", "down")]
    [InlineData("reboot", Times, "1m", "ready")]
    [InlineData("purge", null, "0s", "ready")]
    public async Task Machine_DoesNotNoticeARestartOfTheServer(string call, string? body, string before, string status)
    {
        using var directory = new StorageDirectory();
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with
        {
            Data = new DataSettings { Directory = directory.Path },
            Simulation = new SimulationSettings { RejoinAfterPurge = true },
        }));
        await AddAsync();
        await Server.SendOkAsync("PUT", $"{(call == "purge" ? Node : Agent)}/{call}", body);
        await StatusAfterAsync(before);

        await Server.RestartAsync();

        Assert.Equal(status, await StatusAfterAsync("1m"));
        await UseAsync(await TestServer.StartAsync());
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task TerminatedMachine_StaysOff_ThroughARestoreAsNomad(bool isPurged, bool isRealistic)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", JsonSerializer.Serialize(new { Realistic = isRealistic }));
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/empty");
        await AddAsync();
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/ready");
        await ActAsync("terminate");
        await Server.SendOkAsync("PUT", Node + (isPurged ? "/purge" : "/evaluate"));

        await RestoreAsync("ready", asNomad: true);
        Assert.Equal("down", await StatusAfterAsync("1m"));
        await RestoreAsync("empty", asNomad: true);
        await RestoreAsync("ready", asNomad: true);
        Assert.Equal("down", await StatusAfterAsync("1m"));

        await RestoreAsync("ready", asNomad: false);
        Assert.Equal("ready", await StatusAfterAsync("1h"));
    }

    [Fact]
    public async Task PurgedMachine_JoinsAgain_AfterARestoreAsNomad()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Realistic": true}""");
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/empty");
        await AddAsync();
        await Server.SendOkAsync("PUT", Node + "/purge");

        await RestoreAsync("empty", asNomad: true);

        Assert.Equal("ready", await StatusAfterAsync("1m"));
    }

    [Theory]
    [InlineData(""", "ReadyAfter": "30s" """, "ready")]
    [InlineData("", "initializing")]
    public async Task RestoredInitializingNode_GetsTheStatusOfItsAgent(string more, string status)
    {
        await Server.RegisterAsync(more: more);
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/starting");
        Assert.Equal(status, await StatusAfterAsync("1m"));

        await RestoreAsync("starting", asNomad: true);

        Assert.Equal("initializing", await StatusAfterAsync("0s"));
        Assert.Equal(status, await StatusAfterAsync("20s"));
    }

    [Fact]
    public async Task Restore_BringsBackTheRestOfAReboot_WithARunningClock()
    {
        await UseAsync(await TestServer.StartAsync(time: new FakeTimeProvider(TestTime.Start)));
        await AddAsync();
        await ActAsync("reboot", Times);
        await StatusAfterAsync("1m");
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/off");
        await StatusAfterAsync("1h");

        await RestoreAsync("off", asNomad: false);

        Assert.Equal("down", await StatusAfterAsync("29s"));
        Assert.Equal("initializing", await StatusAfterAsync("1s"));
    }

    [Fact]
    public async Task Restore_BringsBackTheRestOfAStart_WithARunningClock()
    {
        await UseAsync(await TestServer.StartAsync(time: new FakeTimeProvider(TestTime.Start)));
        await AddAsync();
        await ActAsync("reboot", """{"JoinAfter": "10s", "ReadyAfter": "30s"}""");
        Assert.Equal("initializing", await StatusAfterAsync("20s"));
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/starting");
        await StatusAfterAsync("1h");

        await RestoreAsync("starting", asNomad: false);

        Assert.Equal("initializing", await StatusAfterAsync("19s"));
        Assert.Equal("ready", await StatusAfterAsync("1s"));
    }

    [Fact]
    public async Task RebootingMachine_JoinsOnTime_IfARestoreAsNomadRemovesItsNode()
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/empty");
        await AddAsync();
        await ActAsync("reboot", """{"JoinAfter": "1m", "ReadyAfter": "30s"}""");

        await RestoreAsync("empty", asNomad: true);

        Assert.Equal(Absent, await StatusAfterAsync("59s"));
        Assert.Equal("initializing", await StatusAfterAsync("1s"));
        Assert.Equal("ready", await StatusAfterAsync("30s"));
    }

    [Fact]
    public async Task BootingMachine_DoesNotJoinAgain_IfARestoreAsNomadHasItsNode()
    {
        await AddAsync();
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/ready");
        await Server.SendOkAsync("DELETE", Agent);
        await Server.RegisterAsync(more: """, "JoinAfter": "90s", "NodeClass": "new" """);

        await RestoreAsync("ready", asNomad: true);

        Assert.Equal("ready", await StatusAfterAsync("1h"));
        Assert.Equal("", (await Server.ReadNodeAsync()).GetProperty("NodeClass").GetString());
    }

    private Task<JsonElement> RestoreAsync(string name, bool asNomad) =>
        Server.SendOkAsync("POST", $"/_emulator/snapshots/{name}/restore", JsonSerializer.Serialize(new { AsNomad = asNomad }));
}
