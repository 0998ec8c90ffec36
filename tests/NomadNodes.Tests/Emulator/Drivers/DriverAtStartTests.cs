using System.Net;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>The report on a driver of a machine that is off or booting.</summary>
public sealed class DriverAtStartTests : DriverTest
{
    private const string AtOnce = """{"JoinAfter": "0s"}""";

    [Fact]
    public async Task StaleNode_ShowsWhatItShowed_UntilItsAgentStarts()
    {
        await AddAsync();
        await ActAsync("reboot", Times);
        var index = Server.Index;

        var response = await ActAsync("driver", Broken);

        Assert.Equal((0ul, index), (response.GetProperty("Index").GetUInt64(), Server.Index));
        Assert.Equal("down", await StatusAfterAsync("89s"));
        Assert.True(await IsHealthyAsync());
        Assert.Equal("initializing", await StatusAfterAsync("1s"));
        Assert.Equal((false, false), (await IsDetectedAsync(), await IsHealthyAsync()));
        Assert.False((await Server.ReadNodeAsync()).GetProperty("Attributes").TryGetProperty("driver.docker", out _));
    }

    [Theory]
    [InlineData("add reboot break", false)]
    [InlineData("add reboot break reboot", false)]
    [InlineData("add reboot break reboot-at-once", false)]
    [InlineData("add reboot break purge", false)]
    [InlineData("add reboot purge break", false)]
    [InlineData("add reboot break register", false)]
    [InlineData("add reboot break restart", false)]
    [InlineData("add reboot break restore", false)]
    [InlineData("add reboot break restore-as-nomad", false)]
    [InlineData("add terminate break resume", false)]
    [InlineData("add terminate break wait reboot", false)]
    [InlineData("add terminate purge break reboot", false)]
    [InlineData("add terminate purge break register", false)]
    [InlineData("launch break", false)]
    [InlineData("launch break register", false)]
    [InlineData("launch break reboot-at-once", false)]
    [InlineData("launch break restart", false)]
    [InlineData("add reboot break mend", true)]
    [InlineData("add break reboot mend", true)]
    [InlineData("add reboot break wait mend reboot", true)]
    [InlineData("launch break wait mend register", true)]
    [InlineData("add reboot break import", true)]
    [InlineData("launch lack-java", true)]
    public async Task LastReport_TakesEffectAtTheNextStart(string steps, bool isHealthy)
    {
        using var directory = new StorageDirectory();
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with
        {
            Data = new DataSettings { Directory = steps.EndsWith("restart", StringComparison.Ordinal) ? directory.Path : "" },
            Simulation = new SimulationSettings { RejoinAfterPurge = true },
        }));

        foreach (var step in steps.Split(' '))
        {
            await TakeAsync(step);
        }

        Assert.Equal("ready", await StatusAfterAsync("3m"));
        Assert.Equal((isHealthy, isHealthy, isHealthy), (await IsDetectedAsync(), await IsHealthyAsync(), await IsAvailableAsync()));
        await UseAsync(await TestServer.StartAsync());
    }

    [Theory]
    [InlineData("mend eligible", true)]
    [InlineData("eligible mend", false)]
    public async Task LaunchedMachine_PassesTheCheckOfTheOrder_OnlyIfItOpensAfterItsDriver(string steps, bool passes)
    {
        await AddAsync(""", "JoinAfter": "90s", "SchedulingEligibility": "ineligible" """);

        foreach (var step in $"break wait {steps}".Split(' '))
        {
            await TakeAsync(step);
        }

        Assert.Equal(passes, await PassesAsync(OpenedAfterRecovery));
    }

    [Fact]
    public async Task DriverThatTheMachineLacks_IsRefused()
    {
        await TakeAsync("launch");

        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"{Agent}/driver", """{"Name": "lxc", "Healthy": false}""");

        Assert.StartsWith("Name: the node's Drivers lack 'lxc'.", Assert.Single(errors), StringComparison.Ordinal);
    }

    private async Task TakeAsync(string step) => await (step switch
    {
        "add" or "register" => AddAsync(),
        "launch" => AddAsync(""", "JoinAfter": "90s" """),
        "break" => ActAsync("driver", Broken),
        "lack-java" => ActAsync("driver", """{"Name": "java", "Detected": false}"""),
        "mend" => ActAsync("driver", Mended),
        "reboot" => ActAsync("reboot", Times),
        "reboot-at-once" => ActAsync("reboot", AtOnce),
        "terminate" => ActAsync("terminate"),
        "resume" => ActAsync("silence", """{"Silent": false}"""),
        "purge" => Server.SendOkAsync("PUT", $"{Node}/purge"),
        "eligible" => SetEligibilityAsync(step),
        "wait" => StatusAfterAsync("3m"),
        "restart" => Server.RestartAsync(),
        "import" => Server.SendOkAsync("PUT", "/_emulator/state", (await Server.SendAsync("GET", "/_emulator/state")).Text),
        _ => SaveAndRestoreAsync(asNomad: step == "restore-as-nomad"),
    });

    private async Task SaveAndRestoreAsync(bool asNomad)
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/off");
        await Server.SendOkAsync("POST", "/_emulator/snapshots/off/restore", asNomad ? """{"AsNomad": true}""" : null);
    }
}
