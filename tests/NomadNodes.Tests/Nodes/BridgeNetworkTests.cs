using System.Text.Json;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

public sealed class BridgeNetworkTests
{
    private const string Job = """
        {"ID": "web", "TaskGroups": [{"Name": "g", "Networks": [{"DynamicPorts": [{"Label": "http"}]}], "Tasks": [
          {"Name": "t", "Driver": "docker", "Resources": {"Networks": [{"ReservedPorts": [{"Label": "db", "Value": 80}]}]}}]}]}
        """;

    [Fact]
    public async Task Bridge_IsFirstWithoutAnAddress_AndMissingFromTheOldResources()
    {
        await using var server = await StartAsync("1.6");

        await AddNodeAsync(server);

        var node = await server.ReadNodeAsync();
        var resources = node.GetProperty("NodeResources");
        Assert.Equal(["bridge", "host"], ValuesOf(resources, "Networks", "Mode"));
        Assert.Equal(["bridge", "host"], ValuesOf(resources, "NodeNetworks", "Mode"));
        Assert.Equal(["", "eth0"], ValuesOf(resources, "NodeNetworks", "Device"));
        Assert.Equal(["", $"{node.GetProperty("HTTPAddr")}".Split(':')[0]], ValuesOf(resources, "Networks", "IP"));
        Assert.Equal(JsonValueKind.Null, resources.GetProperty("NodeNetworks")[0].GetProperty("Addresses").ValueKind);
        Assert.Equal(["host"], ValuesOf(node.GetProperty("Resources"), "Networks", "Mode"));
    }

    [Theory]
    [InlineData("host", "/v1/jobs")]
    [InlineData("", "/v1/jobs")]
    [InlineData("host", "/_emulator/allocations")]
    public async Task Allocation_GetsTheHostNetwork_AfterABridge(string mode, string path)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: $$"""
            "NodeResources": {"Networks": [
              {"Mode": "bridge"}, {"Mode": "cni/a"}, {"Mode": "{{mode}}", "Device": "en0", "IP": "192.0.2.1"}]},
            """);

        await server.SendOkAsync("PUT", path, $$"""{"Job": {{Job}}, "NodeID": "{{TestServer.NodeId}}"}""");
        await AdvanceAsync(server, "1m");

        var resources = (await server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations"))[0].GetProperty("AllocatedResources");
        var task = resources.GetProperty("Tasks").GetProperty("t");
        Assert.Equal(["192.0.2.1"], ValuesOf(task, "Networks", "IP"));
        Assert.Equal(["en0"], ValuesOf(task, "Networks", "Device"));
        Assert.Equal(["192.0.2.1"], ValuesOf(resources.GetProperty("Shared"), "Networks", "IP"));
    }

    private static IEnumerable<string> ValuesOf(JsonElement owner, string list, string field) =>
        owner.GetProperty(list).EnumerateArray().Select(network => network.TryGetProperty(field, out var value) ? $"{value}" : "");
}
