using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Emulator.Drivers;

public sealed class UndetectedDriverTests
{
    private const string JavaJob = """{"Job": {"ID": "app", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "java"}]}]}}""";

    [Fact]
    public async Task EachGeneratedNode_ListsThem_WithoutAnAttribute()
    {
        await using var server = await TestServer.StartAsync(settings =>
            MachineTest.Manual(settings) with { Client = new ClientSettings { Enabled = true } });

        await AddNodeAsync(server);
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        await server.SendOkAsync("PUT", "/_emulator/clutter", """{"Pool": "default"}""");

        var stubs = (await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray().ToList();
        Assert.True(stubs.Count > 3);
        foreach (var stub in stubs)
        {
            var node = await server.ReadNodeAsync(stub.GetProperty("ID").GetString()!);
            var isClutter = node.GetProperty("Drivers").TryGetProperty("clutter", out _);
            Assert.Equal(isClutter ? "docker exec java qemu raw_exec" : "java qemu", string.Join(' ', UndetectedOf(node)));
            Assert.DoesNotMatch("driver.(java|qemu)", node.GetProperty("Attributes").GetRawText());
        }
    }

    [Theory]
    [InlineData("", "java qemu", 0)]
    [InlineData(""" "ExtraAttributes": {"driver.java": "1"}, """, "qemu", 1)]
    [InlineData(""" "Attributes": {"driver.java": "1", "kernel.name": "linux"}, """, "qemu", 1)]
    [InlineData(""" "Drivers": {"java": {"Detected": true, "Healthy": true}}, """, "", 1)]
    public async Task JobOfSuchADriver_IsPlaced_OnlyIfTheTestGivesTheNodeTheDriver(string members, string undetected, int placed)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: members);

        await server.SendOkAsync("PUT", "/v1/jobs", JavaJob);
        await AdvanceAsync(server, "1m");

        Assert.Equal(undetected, string.Join(' ', UndetectedOf(await server.ReadNodeAsync())));
        Assert.Equal(placed, (await RunningAsync(server, "app")).Count);
    }

    [Fact]
    public async Task WaitingJob_IsPlaced_WhenItsDriverIsDetected()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await server.SendOkAsync("PUT", "/v1/jobs", JavaJob);
        await AdvanceAsync(server, "1m");

        await server.SendOkAsync("PUT", $"/_emulator/node/{TestServer.NodeId}/driver", """{"Name": "java", "Healthy": true}""");
        await AdvanceAsync(server, "1m");

        Assert.Single(await RunningAsync(server, "app"));
    }

    private static IEnumerable<string> UndetectedOf(JsonElement node) => node.GetProperty("Drivers").EnumerateObject()
        .Where(driver => !driver.Value.GetProperty("Detected").GetBoolean() && !driver.Value.GetProperty("Healthy").GetBoolean())
        .Select(driver => driver.Name)
        .Order();
}
