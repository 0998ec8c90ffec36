using System.Text.Json;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

/// <summary>Generated nodes whose request has resources.</summary>
public sealed class SizedNodeTests
{
    private const string Sizes = """ "Cpu": {"CpuShares": 2000}, "Memory": {"MemoryMB": 4096}, "Disk": {"DiskMB": 100000} """;

    [Theory]
    [InlineData(""" "Cpu": {"CpuShares": 0} """, 1, 0)]
    [InlineData(""" "Cpu": {"CpuShares": 2500} """, 1, 2500)]
    [InlineData(""" "Cpu": {"CpuShares": 2501} """, 2, 1250)]
    [InlineData(""" "Cpu": {"CpuShares": 7000} """, 3, 2333)]
    [InlineData(""" "Cpu": {"CpuShares": 1024000000} """, 1024, 1_000_000)]
    [InlineData(""" "Cpu": {"CpuShares": 2000, "TotalCpuCores": 4} """, 4, 500)]
    [InlineData(""" "Cpu": {"CpuShares": 2000, "ReservableCpuCores": [4, 5]} """, 2, 1000)]
    [InlineData(""" "Processors": {"Topology": {"Cores": [{"ID": 0, "BaseSpeed": 900}, {"ID": 1, "BaseSpeed": 900}]}} """, 2, 900)]
    public async Task Cores_FollowTheCpu_UnlessTheyAreSent(string resources, int cores, int frequency)
    {
        await using var server = await StartAsync();

        var node = await AddAsync(server, resources);

        var has = node.GetProperty("NodeResources");
        Assert.Equal(cores, has.GetProperty("Cpu").GetProperty("TotalCpuCores").GetInt32());
        Assert.Equal(0, has.GetProperty("Processors").GetProperty("Topology").GetProperty("OverrideWitholdCompute").GetInt64());
        Assert.Equal(($"{cores}", $"{frequency}"), (AttributeOf(node, "cpu.numcores"), AttributeOf(node, "cpu.frequency")));
    }

    [Fact]
    public async Task SizeThatIsLeftOut_IsGenerated_ButZeroStays()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        var typical = await server.ReadNodeAsync();

        var node = await AddAsync(server, """ "Disk": {"DiskMB": 0} """);

        Assert.Equal(AttributeOf(typical, "cpu.totalcompute"), AttributeOf(node, "cpu.totalcompute"));
        Assert.Equal(AttributeOf(typical, "memory.totalbytes"), AttributeOf(node, "memory.totalbytes"));
        Assert.Equal(0, node.GetProperty("NodeResources").GetProperty("Disk").GetProperty("DiskMB").GetInt64());
    }

    [Fact]
    public async Task Bridge_RunsAGroup_WithAPortOnTheAddressOfTheNode()
    {
        await using var server = await StartAsync();
        var node = await AddAsync(server, Sizes);

        await RunAsync(server, "web", "service", """ "Networks": [{"Mode": "bridge", "DynamicPorts": [{"Label": "http"}]}], """);

        var id = Assert.Single(await RunningAsync(server, "web")).GetProperty("ID").GetString();
        var shared = (await server.SendOkAsync("GET", $"/v1/allocation/{id}")).GetProperty("AllocatedResources").GetProperty("Shared");
        Assert.Equal(AttributeOf(node, "unique.network.ip-address"), shared.GetProperty("Ports")[0].GetProperty("HostIP").GetString());
    }

    [Fact]
    public async Task NetworksAndAttributes_OfTheRequest_TakePrecedence()
    {
        await using var server = await StartAsync();

        var node = await AddAsync(
            server, Sizes + """, "Networks": [{"Mode": "host", "IP": "192.0.2.1"}] """, """ "ExtraAttributes": {"cpu.numcores": "7"}, """);

        var network = Assert.Single(node.GetProperty("NodeResources").GetProperty("Networks").EnumerateArray());
        Assert.Equal("192.0.2.1", network.GetProperty("IP").GetString());
        Assert.Equal(("7", "2000"), (AttributeOf(node, "cpu.numcores"), AttributeOf(node, "cpu.totalcompute")));
    }

    [Fact]
    public async Task DemoNodes_HaveTheFreeDiskSpace_OnlyInOldVersions()
    {
        await using var server = await TestServer.StartAsync(settings => settings with { Seed = "demo" });

        var nodes = (await server.SendOkAsync("GET", "/_emulator/state")).GetProperty("Nodes").EnumerateArray();

        Assert.All(nodes, node => Assert.Equal(
            AttributeOf(node, "nomad.version").StartsWith("0.", StringComparison.Ordinal),
            node.GetProperty("Attributes").TryGetProperty("unique.storage.bytesfree", out _)));
    }

    private static async Task<JsonElement> AddAsync(TestServer server, string resources, string members = "")
    {
        await AddNodeAsync(server, members: $$"""{{members}} "NodeResources": { {{resources}} }, """);
        return await server.ReadNodeAsync();
    }

    private static string AttributeOf(JsonElement node, string name) => node.GetProperty("Attributes").GetProperty(name).GetString()!;
}
