using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

public sealed class DriverCallTests : MachineTest
{
    private const string Broken = """{"Name": "docker", "Healthy": false}""";
    private const string Mended = """{"Name": "docker", "Healthy": true}""";

    [Theory]
    [InlineData(Broken, "docker", "Failed to connect to docker daemon")]
    [InlineData("""{"Name": "exec", "Healthy": false}""", "exec", "Unhealthy")]
    [InlineData("""{"Name": "exec", "Detected": false}""", "exec", "")]
    [InlineData("""{"Name": "qemu", "Healthy": true}""", "qemu", "Healthy")]
    [InlineData("""{"Name": "docker", "Healthy": false, "HealthDescription": "<b>hängt</b>"}""", "docker", "<b>hängt</b>")]
    public async Task Description_IsTheGivenOrTheUsualOne(string body, string name, string description)
    {
        await AddAsync();

        await ActAsync("driver", body);

        Assert.Equal(description, (await DriverAsync(name)).GetProperty("HealthDescription").GetString());
    }

    [Fact]
    public async Task SameHealthAgain_WritesNothing()
    {
        await AddAsync();
        await ActAsync("driver", Broken);
        await StatusAfterAsync("0s");
        var index = Server.Index;

        var response = await ActAsync("driver", Broken);

        Assert.Equal((0ul, index), (response.GetProperty("Index").GetUInt64(), Server.Index));
    }

    [Theory]
    [InlineData(Broken)]
    [InlineData("""{"Name": "docker", "Healthy": false, "Detected": false}""")]
    public async Task MendedDriver_HasItsAttributesAgain(string failure)
    {
        await AddAsync();
        var (driver, nodeClass) = (await DriverAsync(), (await Server.ReadNodeAsync()).GetProperty("ComputedClass").GetString());

        await ActAsync("driver", failure);
        await ActAsync("driver", Mended);

        Assert.True(JsonElement.DeepEquals(driver.GetProperty("Attributes"), (await DriverAsync()).GetProperty("Attributes")));
        Assert.Equal(nodeClass, (await Server.ReadNodeAsync()).GetProperty("ComputedClass").GetString());
    }

    /// <summary>Nomad 1.11.3 also leaves the service blocked if the node was closed in between.</summary>
    [Theory]
    [InlineData("mend")]
    [InlineData("ineligible mend eligible")]
    [InlineData("mend ineligible eligible")]
    [InlineData("ineligible mend restore eligible")]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_OnlyWhenItsJobIsEvaluated(string steps)
    {
        await AddAsync();
        await ActAsync("driver", Broken);
        await ManualCluster.RunAsync(Server, "web", "service");
        foreach (var step in steps.Split(' '))
        {
            await (step switch
            {
                "mend" => ActAsync("driver", Mended),
                "restore" => SaveAndRestoreAsync(),
                _ => SetEligibilityAsync(step),
            });
            await StatusAfterAsync("1m");
        }

        Assert.Empty(await ManualCluster.RunningAsync(Server, "web"));

        await Server.SendOkAsync("PUT", "/v1/job/web/evaluate");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Fact]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_WhenAnotherNodeOfTheClassBecomesEligible()
    {
        const string Resources = """ "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}} """;
        await AddAsync($",{Resources}");
        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId, $"{Resources},");
        await Server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.OtherId}/driver", Broken);
        await SetEligibilityAsync("ineligible");
        await ManualCluster.RunAsync(Server, "web", "service");
        // The job does not need this driver.
        await ActAsync("driver", """{"Name": "exec", "Healthy": false}""");

        await SetEligibilityAsync("eligible");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
        var classes = (await Task.WhenAll(Server.ReadNodeAsync(), Server.ReadNodeAsync(TestServer.OtherId)))
            .Select(node => node.GetProperty("ComputedClass").GetString());
        Assert.Single(classes.Distinct());
    }

    [Fact]
    public async Task ServiceThatWaitsForTheDriver_IsPlaced_WhenACopiedNodeOfTheClassJoins()
    {
        const string Attributes = """ "Attributes": {"kernel.name": "linux"}, """;
        await ManualCluster.AddNodeAsync(Server, members: Attributes);
        await ActAsync("driver", Broken);
        await ManualCluster.RunAsync(Server, "web", "service");

        await ManualCluster.AddNodeAsync(Server, TestServer.OtherId, Attributes + """
            "Events": [{"Message": "Healthy", "Subsystem": "Driver", "Details": {"driver": "docker"}, "CreateIndex": 987654}],
            """);
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Fact]
    public async Task ServiceThatWaitsForADriver_IsPlaced_WhenAnAgentRestartsWithIt()
    {
        const string Machine = """
            , "Status": "ready", "Datacenter": "dc1",
            "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}, "Disk": {"DiskMB": 9000}}
            """;
        await Server.RegisterAsync(more: Machine + """, "Drivers": {"exec": {"Detected": true, "Healthy": true}}""");
        await ManualCluster.RunAsync(Server, "web", "service");

        await Server.RegisterAsync(more: Machine + """, "Drivers": {"docker": {"Detected": true, "Healthy": true}}""");
        await StatusAfterAsync("1m");

        Assert.Single(await ManualCluster.RunningAsync(Server, "web"));
    }

    [Theory]
    [InlineData("{}", "Name: is missing. Name a driver of the node, such as docker.", "Healthy: is missing. Use true or false.")]
    [InlineData(
        """{"Name": "docker", "Healthy": true, "Detected": false}""",
        "Detected: a healthy driver is always detected. Leave out Detected, or set Healthy to false.")]
    [InlineData(
        """{"Name": "Docker", "Healthy": false}""",
        "Name: the node's Drivers lack 'Docker'. Use one of docker, exec, java, qemu, raw_exec.")]
    public async Task WrongBody_IsRefused(string body, params string[] errors)
    {
        await AddAsync();
        var index = Server.Index;

        Assert.Equal(errors, await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"{Agent}/driver", body));
        Assert.Equal(index, Server.Index);
    }

    [Fact]
    public async Task UnknownNode_AndNodeWithoutDrivers_AreRefused()
    {
        Assert.Equal(["node not found"], await Server.ErrorsAsync(HttpStatusCode.NotFound, "PUT", $"{Agent}/driver", Broken));

        await Server.RegisterAsync();

        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", $"{Agent}/driver", Broken);
        Assert.Equal(["Name: the node has no drivers. Register it with \"Fill\": true, or with Drivers."], errors);
    }

    [Theory]
    [InlineData("terminate", null, "The machine is off")]
    [InlineData("reboot", Times, "The machine is off")]
    [InlineData("silence", """{"Silent": true}""", "The node is silent")]
    public async Task AgentThatCannotReport_IsRefused(string call, string? body, string error)
    {
        await AddAsync();
        await ActAsync(call, body);

        var errors = await Server.ErrorsAsync(HttpStatusCode.Conflict, "PUT", $"{Agent}/driver", Broken);

        Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
        Assert.True(await IsHealthyAsync());
    }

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

    [Fact]
    public async Task Failure_LeavesTheDrainAndTheWaitingMetadataAlone()
    {
        await UseAsync(await TestServer.StartAsync(settings =>
            Manual(settings) with { Simulation = new() { MetaDelay = TimeSpan.FromSeconds(30), BatchDuration = TimeSpan.FromDays(1) } }));
        await AddAsync();
        await ManualCluster.RunAsync(Server, "report", "batch");
        await Server.SendOkAsync("PUT", $"{Node}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        await Server.SendOkAsync("POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"rack": "r1"}}""");

        await ActAsync("driver", Broken);

        await StatusAfterAsync("29s");
        Assert.False((await Server.ReadNodeAsync()).GetProperty("Meta").TryGetProperty("rack", out _));
        await StatusAfterAsync("1s");
        var node = await Server.ReadNodeAsync();
        Assert.Equal("r1", node.GetProperty("Meta").GetProperty("rack").GetString());
        Assert.True(node.GetProperty("Drain").GetBoolean());
        Assert.False(await IsHealthyAsync());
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

    private async Task SaveAndRestoreAsync()
    {
        await Server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        await Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore");
    }

    private Task<JsonElement> SetEligibilityAsync(string eligibility) =>
        Server.SendOkAsync("PUT", $"{Node}/eligibility", $$"""{"Eligibility": "{{eligibility}}"}""");

    private async Task<JsonElement> DriverAsync(string name = "docker") =>
        (await Server.ReadNodeAsync()).GetProperty("Drivers").GetProperty(name);

    private async Task<bool> IsHealthyAsync() => (await DriverAsync()).GetProperty("Healthy").GetBoolean();
}
