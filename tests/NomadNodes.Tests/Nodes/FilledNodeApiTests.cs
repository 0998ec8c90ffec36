using System.Net;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

public sealed class FilledNodeApiTests
{
    private const string Networks = """
        "HostNetworks": {"public": {"CIDR": "192.0.2.0/24", "ReservedPorts": "90"}, "outside": {"CIDR": "192.0.2.0/24"}, "storage": {}},
        """;

    [Fact]
    public async Task Architecture_IsInTheAttributeOfTheCpu_AsOnARealNode()
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server);

        var attributes = (await server.ReadNodeAsync()).GetProperty("Attributes");
        Assert.Equal("amd64", attributes.GetProperty("cpu.arch").GetString());
        Assert.False(attributes.TryGetProperty("arch", out _));
    }

    [Theory]
    [InlineData("")]
    [InlineData(""" "HTTPAddr": "10.0.0.7:4747", """)]
    public async Task AdvertisedAddress_IsThatOfTheAgent_AsOnARealNode(string members)
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server, members: members);

        var node = await server.ReadNodeAsync();
        Assert.Equal(
            node.GetProperty("HTTPAddr").GetString(), node.GetProperty("Attributes").GetProperty("unique.advertise.address").GetString());
    }

    [Theory]
    [InlineData("{}", "x86_64")]
    [InlineData("""{"cpu.arch": "arm64"}""", "aarch64")]
    [InlineData("""{"cpu.arch": "s390x"}""", "s390x")]
    [InlineData("""{"cpu.arch": "arm64", "kernel.arch": "arm64"}""", "arm64")]
    public async Task KernelArch_FollowsTheCpu_UnlessItIsGiven(string extra, string expected)
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server, members: $""" "ExtraAttributes": {extra}, """);

        Assert.Equal(expected, (await server.ReadNodeAsync()).GetProperty("Attributes").GetProperty("kernel.arch").GetString());
    }

    [Theory]
    [InlineData("""{"raw_exec": {"Detected": true, "Healthy": true}}""", "driver.raw_exec", 0)]
    [InlineData("""{"podman": {"Detected": true, "Healthy": true}, "docker": {"Detected": false}}""", "driver.podman", 0)]
    [InlineData("""{"docker": {"Detected": true, "Healthy": true}}""", "driver.docker driver.docker.version", 1)]
    [InlineData("{}", "driver.docker driver.docker.version driver.exec driver.raw_exec", 1)]
    public async Task GivenDrivers_AreTheOnlyOnes(string drivers, string attributes, int dockerAllocs)
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server, members: $""" "Drivers": {drivers}, """);
        await RunAsync(server, "web", "service");

        var names = (await server.ReadNodeAsync()).GetProperty("Attributes").EnumerateObject().Select(attribute => attribute.Name);
        Assert.Equal(attributes.Split(' '), names.Where(name => name.StartsWith("driver.", StringComparison.Ordinal)).Order());
        Assert.Equal(dockerAllocs, (await RunningAsync(server, "web")).Count);
    }

    [Fact]
    public async Task CpuAttributes_AgreeWithTheResources()
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server);

        var node = await server.ReadNodeAsync();
        var cpu = node.GetProperty("NodeResources").GetProperty("Cpu");
        var (shares, cores) = (cpu.GetProperty("CpuShares").GetInt32(), cpu.GetProperty("ReservableCpuCores").GetArrayLength());
        string[] names = ["cpu.usablecompute", "cpu.reservablecores", "cpu.frequency"];
        Assert.Equal(
            [$"{shares}", $"{cores}", $"{shares / cores}"],
            names.Select(name => node.GetProperty("Attributes").GetProperty(name).GetString()));
    }

    [Fact]
    public void LocalClient_HasTheComputeAndTheNetworksOfItsFile()
    {
        var networks = new Dictionary<string, HostNetwork> { ["public"] = new() { ReservedPorts = "90" } };
        var settings = new ServerSettings { AgentFile = new() { Client = new() { CpuShares = 1234, HostNetworks = networks } } };

        var node = LocalClients.CreateNode(UuidKey.Of(TestServer.NodeId), settings, new Uri("http://127.0.0.1:4646"));

        Assert.Equal("1234", node.Attributes!["cpu.usablecompute"]);
        Assert.Equal([("default", ""), ("public", "90")], node.NodeResources!.Addresses().Select(one => (one.Alias, one.ReservedPorts)));
    }

    [Theory]
    [InlineData("default", 80, 1)]
    [InlineData("storage", 80, 1)]
    [InlineData("outside", 80, 0)]
    [InlineData("outside", 81, 1)]
    [InlineData("public", 90, 0)]
    [InlineData("unknown", 81, 0)]
    public async Task HostNetwork_HasTheAddressOfItsRange(string network, int port, int running)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: Networks);
        await RunAsync(server, "proxy", "service", PortOn("public", 80));

        await RunAsync(server, "web", "service", PortOn(network, port));

        Assert.Single(await RunningAsync(server, "proxy"));
        Assert.Equal(running, (await RunningAsync(server, "web")).Count);
    }

    [Fact]
    public async Task Drain_MovesAPort_ToANodeThatUsesItsNumberOnAnotherAddress()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: Networks);
        await RunAsync(server, "web", "service", PortOn("public", 80));
        await AddNodeAsync(server, TestServer.OtherId, Networks);
        await RunAsync(server, "agent", "system", PortOn("default", 80));

        await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {}}""");
        await AdvanceAsync(server, "1m");

        Assert.Equal(TestServer.OtherId, Assert.Single(await RunningAsync(server, "web")).GetProperty("NodeID").GetString());
    }

    [Theory]
    [InlineData("""{"Fill": true}""", true)]
    [InlineData("""{"fill": true, "ReadyAfter": "1s"}""", true)]
    [InlineData("""{"Fill": false}""", false)]
    public async Task Fill_IsAMemberOfASingleNode(string body, bool isFilled)
    {
        await using var server = await StartAsync();

        var response = await server.SendOkAsync("PUT", "/_emulator/nodes", body);

        Assert.False(response.TryGetProperty("Warnings", out _));
        var node = await server.ReadNodeAsync(response.GetProperty("Nodes")[0].GetProperty("ID").GetString()!);
        Assert.Equal(isFilled, node.GetProperty("HTTPAddr").GetString()!.Length > 0);
    }

    [Fact]
    public async Task FillOfASingleNode_MustBeABoolean()
    {
        await using var server = await StartAsync();

        var errors = await server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/nodes", """{"Fill": "yes"}""");

        Assert.Equal("Fill: is not true or false.", Assert.Single(errors));
    }

    [Fact]
    public async Task SecondRegistration_IsNoChange()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        var first = Stored();
        await AdvanceAsync(server, "1m");

        await AddNodeAsync(server);

        Assert.False(NodeDifference.RequiresEvaluations(first, Stored()));

        Node Stored() => server.Cluster.Store.Current.Nodes.Find(UuidKey.Of(TestServer.NodeId))!.Record;
    }

    [Fact]
    public async Task ChangedMetadata_MovesStatusUpdatedAt()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        var before = (await server.ReadNodeAsync()).GetProperty("StatusUpdatedAt").GetInt64();
        await AdvanceAsync(server, "1m");

        await server.SendOkAsync("POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"rack": "r1"}}""");
        await AdvanceAsync(server, "7s");

        Assert.Equal(before + 67, (await server.ReadNodeAsync()).GetProperty("StatusUpdatedAt").GetInt64());
    }

    private static string PortOn(string network, int port) =>
        $$""" "Networks": [{"ReservedPorts": [{"Label": "http", "Value": {{port}}, "HostNetwork": "{{network}}"}]}], """;
}
