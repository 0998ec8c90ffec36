using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>Documents from the API of a real cluster.</summary>
public sealed class ImportedDocumentTests : IAsyncLifetime
{
    private const string Job =
        """{"ID": "web", "Datacenters": ["dc1"], "TaskGroups": [{"Name": "g", "Count": 2,"""
        + """ "Tasks": [{"Name": "t", "Driver": "docker"}]}]}""";

    private readonly TestServer _server = Manual();
    private readonly TestServer _source = Manual();

    public async ValueTask InitializeAsync() => await Task.WhenAll(_server.InitializeAsync().AsTask(), _source.InitializeAsync().AsTask());

    public async ValueTask DisposeAsync() => await Task.WhenAll(_server.DisposeAsync().AsTask(), _source.DisposeAsync().AsTask());

    [Fact]
    public async Task StubsOfNodes_KeepAddressVersionAndDrain()
    {
        await _source.RegisterAsync(more: """, "Status": "ready", "HTTPAddr": "10.0.0.7:4646", "Attributes": {"nomad.version": "1.9.3"}""");
        await _source.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        var stubs = await _source.SendOkAsync("GET", "/v1/nodes");

        await ImportAsync($$"""{"Nodes": {{stubs.GetRawText()}}}""");

        Assert.Equal(
            Picked(stubs[0], "Address", "Version", "Drain", "SchedulingEligibility"),
            Picked((await _server.SendOkAsync("GET", "/v1/nodes"))[0], "Address", "Version", "Drain", "SchedulingEligibility"));
    }

    [Fact]
    public async Task Export_CanBeImported_IfNamesAreBlank()
    {
        await _source.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Name": " ", "Datacenter": " "}""");

        await ImportAsync((await _source.SendOkAsync("GET", "/_emulator/state?secrets=true")).GetRawText());

        Assert.Equal("""{"Name":" ","Datacenter":" "}""", Picked(await _server.ReadNodeAsync(), "Name", "Datacenter"));
    }

    [Fact]
    public async Task Nodes_KeepDrainAndEvents()
    {
        await _source.RegisterAsync(more: """, "Status": "ready" """);
        await _source.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""");
        var node = await _source.ReadNodeAsync();

        await ImportAsync($$"""{"Nodes": [{{node.GetRawText()}}]}""");
        var seeded = await _server.ReadNodeAsync();
        await _server.SendOkAsync("POST", "/_emulator/reset");
        var response = await _server.SendOkAsync("PUT", "/_emulator/nodes", node.GetRawText());

        Assert.Equal(Picked(node, "DrainStrategy", "LastDrain", "Events"), Picked(seeded, "DrainStrategy", "LastDrain", "Events"));
        Assert.Equal(
            Picked(node, "DrainStrategy", "LastDrain", "Events"),
            Picked(await _server.ReadNodeAsync(), "DrainStrategy", "LastDrain", "Events"));
        Assert.False(response.TryGetProperty("Warnings", out _));
    }

    [Fact]
    public async Task NodesOfOldServers_HaveTheirSize()
    {
        await ImportAsync("""
            {"Nodes": [{
              "Name": "old",
              "Resources": {"CPU": 2600, "MemoryMB": 8000, "DiskMB": 50000, "IOPS": 0,
               "Networks": [{"Device": "eth0", "CIDR": "10.0.0.7/32", "IP": "10.0.0.7", "MBits": 1000}]},
              "Reserved": {"CPU": 100, "MemoryMB": 256, "DiskMB": 0, "Networks": [{"ReservedPorts": [{"Label": "ssh", "Value": 22},
               {"Label": "", "Value": 80}]}]}
            }]}
            """);

        var id = (await _server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;
        var node = await _server.ReadNodeAsync(id);
        var (size, reserved) = (node.GetProperty("NodeResources"), node.GetProperty("ReservedResources"));
        Assert.Equal(
            (2600, 8000, 50000),
            (
                size.GetProperty("Cpu").GetProperty("CpuShares").GetInt32(),
                size.GetProperty("Memory").GetProperty("MemoryMB").GetInt32(),
                size.GetProperty("Disk").GetProperty("DiskMB").GetInt32()));
        Assert.Equal("10.0.0.7", size.GetProperty("Networks")[0].GetProperty("IP").GetString());
        Assert.Equal(
            (256, "22,80"),
            (
                reserved.GetProperty("Memory").GetProperty("MemoryMB").GetInt32(),
                reserved.GetProperty("Networks").GetProperty("ReservedHostPorts").GetString()));
    }

    [Fact]
    public async Task AllocationsOfANode_ArePlaced_AsTheServerShowedThem()
    {
        await PlaceAtTheSourceAsync();
        var allocs = await _source.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations");
        await _server.RegisterAsync(more: """, "Status": "ready" """);

        var response = await _server.SendOkAsync("PUT", "/_emulator/allocations", allocs.GetRawText());

        Assert.False(response.TryGetProperty("Warnings", out _), response.GetRawText());
        Assert.Equal(await AllocationsAsync(_source), await AllocationsAsync(_server));
    }

    [Theory]
    [InlineData("{\"Nodes\": N, \"Allocs\": A}")]
    [InlineData("{\"Nodes\": N, \"Jobs\": [J], \"Allocs\": L}")]
    [InlineData("{\"Nodes\": N, \"Jobs\": [{\"Job\": J}], \"Allocs\": L}")]
    [InlineData("{\"Nodes\": N, \"Job\": J, \"Allocs\": L}")]
    [InlineData("{\"Nodes\": N, \"Jobs\": [{\"Job\": J, \"Allocs\": L}]}")]
    public async Task Seeds_AcceptJobsAndAllocationsInEveryForm(string seed)
    {
        await PlaceAtTheSourceAsync();
        var parts = new Dictionary<char, string>
        {
            ['N'] = (await _source.SendOkAsync("GET", "/v1/nodes")).GetRawText(),
            ['J'] = (await _source.SendOkAsync("GET", "/v1/job/web")).GetRawText(),
            ['L'] = (await _source.SendOkAsync("GET", "/v1/job/web/allocations")).GetRawText(),
            ['A'] = (await _source.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations")).GetRawText(),
        };

        await ImportAsync(
            System.Text.RegularExpressions.Regex.Replace(seed, "(?<![A-Za-z\"])[NJLA](?![A-Za-z])", match => parts[match.Value[0]]));

        Assert.Equal(await AllocationsAsync(_source), await AllocationsAsync(_server));
    }

    // Without the delay, the drain of a node that has no allocations completes at once.
    private static TestServer Manual() =>
        new(settings => settings with { Simulation = new() { Mode = SimulationMode.Manual, DrainDelay = TimeSpan.FromHours(1) } });

    private static string Picked(JsonElement record, params string[] members) =>
        new JsonObject(members.Select(member => KeyValuePair.Create(member, JsonNode.Parse(record.GetProperty(member).GetRawText()))))
            .ToJsonString();

    private static async Task<IEnumerable<string>> AllocationsAsync(TestServer server) =>
    [
        .. (await server.SendOkAsync("GET", "/v1/allocations"))
            .EnumerateArray()
            .Select(alloc => Picked(alloc, "ID", "Name", "JobID", "NodeID", "TaskGroup", "ClientStatus", "DesiredStatus"))
            .Order(StringComparer.Ordinal),
    ];

    private async Task PlaceAtTheSourceAsync()
    {
        await _source.RegisterAsync(more: """, "Status": "ready" """);
        await _source.SendOkAsync(
            "PUT",
            "/_emulator/allocations",
            $$"""[{"NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running", "Job": {{Job}}},"""
            + $$""" {"NodeID": "{{TestServer.NodeId}}", "JobID": "web", "ClientStatus": "failed"}]""");
    }

    private async Task ImportAsync(string seed)
    {
        var response = await _server.SendOkAsync("PUT", "/_emulator/state", seed);
        Assert.False(response.TryGetProperty("Warnings", out _), response.GetRawText());
    }
}
