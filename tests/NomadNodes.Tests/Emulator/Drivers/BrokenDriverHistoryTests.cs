using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

/// <summary>What the checks and the explanation know of a driver that the test has broken.</summary>
public sealed class BrokenDriverHistoryTests : DriverTest
{
    [Theory]
    [InlineData("mend open", true)]
    [InlineData("open mend", false)]
    [InlineData("open", false)]
    public async Task Rollout_PassesOnlyIfItReopensANodeWithItsDriver(string steps, bool passes)
    {
        await AddAsync();
        // This is a recovery too, but comes before the failure.
        await ActAsync("driver", """{"Name": "java", "Healthy": true}""");
        await SetEligibilityAsync("ineligible");
        await ActAsync("reboot", Times);
        await ActAsync("driver", Broken);
        await StatusAfterAsync("3m");

        foreach (var step in steps.Split(' '))
        {
            await (step == "mend" ? ActAsync("driver", Mended) : SetEligibilityAsync("eligible"));
        }

        Assert.Equal(passes, await PassesAsync(OpenedAfterRecovery));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task NextNode_CanLeave_OnlyAfterTheRecovery(bool hasRecovered)
    {
        await AddAsync();
        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId);
        await ActAsync("driver", Broken);
        await ActAsync("reboot", Times);
        await StatusAfterAsync("3m");
        if (hasRecovered)
        {
            await ActAsync("driver", Mended);
        }

        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.OtherId}/eligibility", """{"Eligibility": "ineligible"}""");

        Assert.Equal(hasRecovered, await PassesAsync("unavailable-at-most?count=1"));
        Assert.Equal(hasRecovered, await PassesAsync("available-at-least?count=1"));
    }

    [Fact]
    public async Task FailedCheck_NamesTheChange_AndTheInjectedFailures()
    {
        await AddAsync(""", "Name": "a" """);
        await ActAsync("driver", Broken);
        await ActAsync("driver", """{"Name": "docker", "Healthy": false, "HealthDescription": "still down"}""");
        await ActAsync("driver", Mended);

        var (_, failure) = await Server.SendAsync("GET", "/_emulator/history/check/available-at-least?count=1");

        Assert.Contains("node a: driver-failed, by PUT", failure, StringComparison.Ordinal);
        var changes = (await Server.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").EnumerateArray();
        Assert.Equal(
            ["driver-failed", "updated", "driver-recovered"], changes.TakeLast(3).Select(one => one.GetProperty("Change").ToString()));
        Assert.Matches(
            "injected these failures:\n.*the driver docker of the node a failed\n.*the driver docker of the node a recovered",
            (await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Text").ToString());
    }

    [Fact]
    public async Task Node_StaysUnavailable_UntilItsLastDriverRecovers()
    {
        await AddAsync();
        await ActAsync("driver", Broken);
        await ActAsync("driver", """{"Name": "exec", "Detected": false}""");

        await ActAsync("driver", Mended);
        Assert.False(await IsAvailableAsync());

        await ActAsync("driver", """{"Name": "exec", "Healthy": true}""");
        Assert.True(await IsAvailableAsync());
    }

    [Fact]
    public async Task DriverThatTheMachineHasNeverHad_DoesNotCount()
    {
        await AddAsync(""", "Drivers": {"docker": {"Detected": false, "Healthy": false}, "java": {}}""");

        await ActAsync("driver", """{"Name": "java", "Healthy": false}""");
        await ActAsync("driver", Mended);

        Assert.True(await PassesAsync("unavailable-at-most?count=0"));
        Assert.Empty((await Server.SendOkAsync("GET", "/_emulator/explanation")).GetProperty("Disturbances").EnumerateArray());
    }

    [Theory]
    [InlineData("")]
    [InlineData(""", "JoinAfter": "1m" """)]
    public async Task NodeThatJoinsWithAFailedDriver_IsUnavailable_UntilTheDriverRecovers(string boot)
    {
        await AddAsync($$""", "SchedulingEligibility": "ineligible", {{FailedDocker}}{{boot}}""");
        await StatusAfterAsync("2m");
        await ActAsync("driver", Mended);
        await SetEligibilityAsync("eligible");
        Assert.True(await PassesAsync(OpenedAfterRecovery));

        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId, $"{FailedDocker},");

        Assert.True(await PassesAsync("available-at-least?count=1"));
        Assert.False(await PassesAsync("available-at-least?count=2"));
    }

    [Fact]
    public async Task SeededNodeWithAFailedDriver_IsAvailable_AlsoWhenItReturnsAfterAPurge()
    {
        await UseAsync(await TestServer.StartAsync(settings =>
            Manual(settings) with { Simulation = new SimulationSettings { RejoinAfterPurge = true } }));
        var seed = $$"""{"Fill": true, "Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready", {{FailedDocker}} }]}""";
        await Server.SendOkAsync("PUT", "/_emulator/state", seed);
        Assert.True(await IsAvailableAsync());

        await Server.SendOkAsync("PUT", $"{Node}/purge");

        Assert.Equal("ready", await StatusAfterAsync("1m"));
        Assert.True(await IsAvailableAsync());
    }

    [Fact]
    public async Task AgentThatRestartsWithAFailedDriver_Counts()
    {
        await AddAsync();

        await AddAsync(""", "Drivers": {"docker": {"Detected": false, "Healthy": false}}""");

        Assert.False(await IsAvailableAsync());
    }

    [Theory]
    [InlineData("restart", false)]
    [InlineData("restore", false)]
    [InlineData("restore as Nomad", false)]
    [InlineData("purge", false)]
    [InlineData("import", true)]
    [InlineData("reset", true)]
    public async Task Failure_StopsCounting_OnlyWithANewState(string change, bool isAvailable)
    {
        using var directory = new StorageDirectory();
        await UseAsync(await TestServer.StartAsync(settings => Manual(settings) with
        {
            Data = new DataSettings { Directory = directory.Path },
            Simulation = new SimulationSettings { RejoinAfterPurge = true },
        }));
        await AddAsync();
        await ActAsync("driver", Broken);
        await ActAsync("reboot");
        await StatusAfterAsync("2m");

        await GoThroughAsync(change);

        Assert.Equal("ready", await StatusAfterAsync("1m"));
        Assert.False(await IsHealthyAsync());
        Assert.Equal(isAvailable, await IsAvailableAsync());
        await UseAsync(await TestServer.StartAsync());
    }

    [Fact]
    public async Task RestoreOfAnEarlierSnapshot_EndsTheFailure()
    {
        await AddAsync();
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/healthy");
        await ActAsync("driver", Broken);

        await Server.SendOkAsync("POST", "/_emulator/snapshots/healthy/restore");

        Assert.True(await IsAvailableAsync());
    }

    private async Task GoThroughAsync(string change)
    {
        switch (change)
        {
            case "restart":
                await Server.RestartAsync();
                break;
            case "purge":
                await Server.SendOkAsync("PUT", $"{Node}/purge");
                break;
            case "import":
                await Server.SendOkAsync("PUT", "/_emulator/state", (await Server.SendAsync("GET", "/_emulator/state")).Text);
                break;
            case "reset":
                var seed = $$"""{"Nodes": [{{await Server.ReadNodeAsync()}}]}""";
                await Server.SendOkAsync("POST", "/_emulator/reset", JsonSerializer.Serialize(new { Document = seed }));
                break;
            default:
                await Server.SendOkAsync("PUT", "/_emulator/snapshots/broken");
                await ActAsync("driver", Mended);
                var body = JsonSerializer.Serialize(new { AsNomad = change == "restore as Nomad" });
                await Server.SendOkAsync("POST", "/_emulator/snapshots/broken/restore", body);
                break;
        }
    }
}
