using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>What a start of the agent, a purge and a replaced state do to a driver that has failed.</summary>
public sealed class LastingDriverFailureTests : DriverTest
{
    [Fact]
    public async Task Reboot_MakesAFailedDriverUndetected_UntilItIsMended()
    {
        await AddAsync(""", "ExtraAttributes": {"driver.docker.version": "24.0.7", "driver.docker.privileged.enabled": "true"}""");
        var attributes = (await Server.ReadNodeAsync()).GetProperty("Attributes");
        await ActAsync("driver", Broken);

        await ActAsync("reboot", Times);

        Assert.Equal("ready", await StatusAfterAsync("5m"));
        var driver = await DriverAsync();
        Assert.Equal((false, false), (driver.GetProperty("Detected").GetBoolean(), driver.GetProperty("Healthy").GetBoolean()));
        Assert.Equal("Failed to connect to docker daemon", driver.GetProperty("HealthDescription").GetString());
        Assert.False((await Server.ReadNodeAsync()).GetProperty("Attributes").TryGetProperty("driver.docker", out _));
        await ActAsync("driver", Mended);
        Assert.True(JsonElement.DeepEquals(attributes, (await Server.ReadNodeAsync()).GetProperty("Attributes")));
    }

    [Fact]
    public async Task Registration_OfAMachineThatIsOff_MakesAFailedDriverUndetected()
    {
        await AddAsync();
        await ActAsync("driver", Broken);
        await ActAsync("terminate");

        await Server.SendOkAsync("PUT", "/_emulator/nodes", (await Server.ReadNodeAsync()).GetRawText());

        Assert.False((await DriverAsync()).GetProperty("Detected").GetBoolean());
    }

    [Theory]
    [InlineData(Broken, false)]
    [InlineData(Mended, true)]
    [InlineData("""{"Name": "docker", "Detected": false}""", true)]
    public async Task RestartOfTheAgent_MakesAFailedDriverUndetected_UnlessItsRequestChangesTheDriver(string earlier, bool isDetected)
    {
        await AddAsync();
        await ActAsync("driver", earlier);

        await AddAsync($",{FailedDocker}");

        Assert.Equal((isDetected, false), (await IsDetectedAsync(), await IsHealthyAsync()));
    }

    [Fact]
    public async Task RestartOfTheAgent_IsAsSent_WithoutTheSimulation()
    {
        await UseAsync(await TestServer.StartAsync(settings =>
            Manual(settings) with { Simulation = new SimulationSettings { Mode = SimulationMode.Manual } }));
        await AddAsync($",{FailedDocker}");

        await AddAsync($",{FailedDocker}");

        Assert.True(await IsDetectedAsync());
    }

    [Theory]
    [InlineData(false, "restart")]
    [InlineData(false, "snapshot")]
    [InlineData(false, "state")]
    [InlineData(false, "purge")]
    [InlineData(true, "restart")]
    [InlineData(true, "snapshot")]
    [InlineData(true, "state")]
    [InlineData(true, "purge")]
    public async Task Failure_Outlasts(bool ofLocalClient, string change)
    {
        using var directory = new StorageDirectory();
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with
        {
            Data = new DataSettings { Directory = directory.Path },
            Client = new ClientSettings { Enabled = ofLocalClient },
            Simulation = new SimulationSettings { RejoinAfterPurge = true },
        }));
        if (!ofLocalClient)
        {
            await AddAsync();
        }

        var id = (await Server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;
        await Server.SendOkAsync("PUT", $"/_emulator/node/{id}/driver", Broken);

        await GoThroughAsync(change, id);

        await StatusAfterAsync("1m");
        var drivers = (await Server.ReadNodeAsync(id)).GetProperty("Drivers").EnumerateObject();
        var unhealthy = drivers.Where(driver => !driver.Value.GetProperty("Healthy").GetBoolean()).Select(driver => driver.Name);
        Assert.Equal(["docker", "java", "qemu"], unhealthy.Order());
        await UseAsync(await TestServer.StartAsync());
    }

    private async Task GoThroughAsync(string change, string id)
    {
        switch (change)
        {
            case "restart":
                await Server.RestartAsync();
                break;
            case "snapshot":
                await Server.SendOkAsync("PUT", "/_emulator/snapshots/broken");
                await Server.SendOkAsync("PUT", $"/_emulator/node/{id}/driver", Mended);
                await Server.SendOkAsync("POST", "/_emulator/snapshots/broken/restore");
                break;
            case "state":
                var state = await Server.SendOkAsync("GET", "/_emulator/state");
                await Server.SendOkAsync("PUT", $"/_emulator/node/{id}/driver", Mended);
                await Server.SendOkAsync("PUT", "/_emulator/state", state.GetRawText());
                break;
            default:
                await Server.SendOkAsync("PUT", $"/v1/node/{id}/purge");
                break;
        }
    }
}
