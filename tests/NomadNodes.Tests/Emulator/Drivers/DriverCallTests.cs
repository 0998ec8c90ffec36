using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Drivers;

public sealed class DriverCallTests : DriverTest
{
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

    [Fact]
    public async Task SilentAgent_IsRefused()
    {
        await AddAsync();
        await ActAsync("silence", """{"Silent": true}""");

        var errors = await Server.ErrorsAsync(HttpStatusCode.Conflict, "PUT", $"{Agent}/driver", Broken);

        Assert.StartsWith("The node is silent", Assert.Single(errors), StringComparison.Ordinal);
        Assert.True(await IsHealthyAsync());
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
}
