using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Emulator;

/// <summary>A node gets the sizes that its document asks for, or the response says that it does not.</summary>
public sealed class DocumentSizesTests
{
    private const string Sized = """ "NodeResources": {"Cpu": {"CpuShares": 2000} }, """;

    private const string Warning = "Nodes[0].NodeResources.Cpu.CpuShares: is 8000, but the total of Processors counts, which is 2000. "
        + "To resize the node, leave out NodeResources.Processors.";

    [Theory]
    [InlineData("""{"Cpu": {"TotalCpuCores": 16} }""", 40_000)]
    [InlineData("""{"cpu": {"TotalCpuCores": 2, "CpuShares": null}, "Processors": {"Topology": {} } }""", 5000)]
    [InlineData("""{"Cpu": {"ReservableCpuCores": [1, 2, 3]} }""", 7500)]
    [InlineData("""{"Cpu": {"TotalCpuCores": 16, "cpushares": 0} }""", 0)]
    [InlineData("""{"Cpu": {"TotalCpuCores": 16, "CpuShares": 100} }""", 100)]
    [InlineData("""{"Cpu": {"TotalCpuCores": 1}, "Processors": {"Topology": {"Cores": [{"BaseSpeed": 900}]} } }""", 900)]
    public async Task FilledNode_WithOnlyCores_GetsTheirTypicalSpeed(string resources, int mhz)
    {
        foreach (var read in await FillInEachFormAsync($"\"NodeResources\": {resources}"))
        {
            Assert.Equal((mhz, $"{mhz}"), (SharesOf(read), read.GetProperty("Attributes").GetProperty("cpu.totalcompute").GetString()));
        }
    }

    [Theory]
    [InlineData(""" "NodeResources": {"Cpu": {}, "Memory": {}, "Disk": {} } """, true, true, true)]
    [InlineData(""" "NodeResources": {"Cpu": {"CpuShares": null}, "Memory": {"MemoryMB": null} } """, true, true, true)]
    [InlineData(""" "NodeResources": {"Cpu": {"CpuShares": 0}, "Disk": {"DiskMB": null} } """, false, true, true)]
    [InlineData(""" "NodeResources": {"Cpu": {"TotalCpuCores": null}, "memory": {"memorymb": 0} } """, true, false, true)]
    [InlineData(""" "NodeResources": {"Memory": null, "Disk": {"DiskMB": 0} } """, true, true, false)]
    public async Task FilledNode_GetsEachSizeThatHasNoValue(string members, bool cpu, bool memory, bool disk)
    {
        foreach (var read in await FillInEachFormAsync(members))
        {
            Assert.Equal((cpu, memory, disk), (SharesOf(read) > 0, MegabytesOf(read, "Memory") > 0, MegabytesOf(read, "Disk") > 0));
        }
    }

    [Fact]
    public async Task FilledNode_KeepsItsLegacySizes_AndGetsTheOthers()
    {
        await using var server = await StartAsync();

        await AddNodeAsync(server, members: """ "Resources": {"CPU": 700, "MemoryMB": null, "DiskMB": 0}, """);

        var read = await server.ReadNodeAsync();
        Assert.Equal((700, true, 0), (SharesOf(read), MegabytesOf(read, "Memory") > 0, MegabytesOf(read, "Disk")));
    }

    [Fact]
    public async Task NodeThatIsNotFilled_KeepsItsCoresWithoutSpeed()
    {
        await using var server = await StartAsync();

        await server.RegisterAsync(more: """, "NodeResources": {"Cpu": {"TotalCpuCores": 16} } """);

        Assert.Equal(0, SharesOf(await server.ReadNodeAsync()));
    }

    [Theory]
    [InlineData("1.6")]
    [InlineData("1.7")]
    [InlineData("1.9")]
    [InlineData("1.11")]
    [InlineData("2.0")]
    public async Task NodesThatAreSentBackUnchanged_GetNoWarning(string version)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { NomadVersion = version, Seed = "demo" });
        await AddNodeAsync(server, TestServer.OtherId, """ "NodeResources": {"Cpu": {"CpuShares": 7001} }, """);
        var stubs = await server.SendOkAsync("GET", "/v1/nodes?resources=true");
        var nodes = await Task.WhenAll(stubs.EnumerateArray().Select(stub => server.ReadNodeAsync(stub.GetProperty("ID").GetString()!)));
        var state = await server.SendOkAsync("GET", "/_emulator/state?secrets=true");

        Assert.Empty(WarningsOf(await server.SendOkAsync("PUT", "/_emulator/nodes", JsonSerializer.Serialize(nodes))));
        Assert.Empty(WarningsOf(await server.SendOkAsync("PUT", "/_emulator/nodes", stubs.GetRawText())));
        Assert.Empty(WarningsOf(await server.SendOkAsync("PUT", "/_emulator/state", state.GetRawText())));
    }

    [Theory]
    [InlineData("nodes", false)]
    [InlineData("state", false)]
    [InlineData("state", true)]
    public async Task EditedShares_GetAWarning_WhoseAdviceResizesTheNode(string path, bool isExport)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server, members: Sized);
        var body = JsonNode.Parse(isExport
            ? (await server.SendAsync("GET", "/_emulator/state")).Text
            : $$"""{"Nodes": [{{await server.ReadNodeAsync()}}]}""")!;
        var resources = body["Nodes"]![0]!["NodeResources"]!.AsObject();
        resources["Cpu"]!["CpuShares"] = 8000;

        Assert.Equal([Warning], WarningsOf(await server.SendOkAsync("PUT", $"/_emulator/{path}", body.ToJsonString())));
        Assert.Equal((2000, 2000), await ReadAndListedSharesAsync(server));

        resources.Remove("Processors");

        Assert.Empty(WarningsOf(await server.SendOkAsync("PUT", $"/_emulator/{path}", body.ToJsonString())));
        Assert.Equal((8000, 8000), await ReadAndListedSharesAsync(server));
    }

    [Theory]
    [InlineData("PUT", "nodes", "NODE", "")]
    [InlineData("POST", "nodes/scale", """{"Count": 1, "Template": NODE}""", "Template.")]
    [InlineData("PUT", "state", """{"Fleet": {"Count": 1, "Template": NODE} }""", "Fleet.Template.")]
    public async Task SharesOfZero_BesideProcessors_GetAWarning(string method, string path, string body, string place)
    {
        await using var server = await StartAsync();
        const string Node =
            """{"NodeResources": {"Cpu": {"CpuShares": 0}, "Processors": {"Topology": {"Cores": [{"BaseSpeed": 9}]} } } }""";

        var response = await server.SendOkAsync(method, $"/_emulator/{path}", body.Replace("NODE", Node, StringComparison.Ordinal));

        Assert.StartsWith($"{place}NodeResources.Cpu.CpuShares: is 0, but", Assert.Single(WarningsOf(response)), StringComparison.Ordinal);
    }

    private static async Task<List<JsonElement>> FillInEachFormAsync(string members)
    {
        await using var server = await StartAsync();
        var node = $$"""{ {{members}} }""";
        var filled = $$"""{ {{members}}, "Fill": true}""";
        (string Method, string Path, string Body)[] forms =
        [
            ("PUT", "nodes", filled),
            ("PUT", "nodes", $"[{filled}]"),
            ("PUT", "nodes", $$"""{"Nodes": [{{node}}], "Fill": true}"""),
            ("POST", "nodes/scale", $$"""{"Count": 1, "Template": {{node}} }"""),
            ("PUT", "state", $$"""{"Nodes": [{{node}}], "Fill": true}"""),
            ("PUT", "state", $$"""{"Fleet": {"Count": 1, "Template": {{node}} } }"""),
        ];

        List<JsonElement> nodes = [];
        foreach (var (method, path, body) in forms)
        {
            await server.SendOkAsync("PUT", "/_emulator/state", "{}");

            Assert.Empty(WarningsOf(await server.SendOkAsync(method, $"/_emulator/{path}", body)));

            nodes.Add(await server.ReadNodeAsync((await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!));
        }

        return nodes;
    }

    private static int MegabytesOf(JsonElement node, string part) =>
        node.GetProperty("NodeResources").GetProperty(part).GetProperty($"{part}MB").GetInt32();

    // A list has the stored form of a node, which the scheduler uses.
    private static async Task<(int Read, int Listed)> ReadAndListedSharesAsync(TestServer server) =>
        (SharesOf(await server.ReadNodeAsync()), SharesOf((await server.SendOkAsync("GET", "/v1/nodes?resources=true"))[0]));

    private static int SharesOf(JsonElement node) =>
        node.GetProperty("NodeResources").GetProperty("Cpu").GetProperty("CpuShares").GetInt32();

    private static string[] WarningsOf(JsonElement response) =>
        response.TryGetProperty("Warnings", out var warnings) ? warnings.Deserialize<string[]>()! : [];
}
