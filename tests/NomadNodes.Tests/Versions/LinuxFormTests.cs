using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Program.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>How the default JSON differs from that with the suffix <c>-macos</c>.</summary>
public sealed class LinuxFormTests
{
    private const string Node = "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941";

    [Theory]
    [InlineData("2.0", "/v1/nodes", "Attributes NodeResources ReservedResources")]
    [InlineData("1.11", "/v1/nodes?per_page=2&filter=Status+==+ready", "Attributes NodeResources ReservedResources")]
    [InlineData("2.0", "/v1/node/pool/default/nodes?os=true", "NodeResources ReservedResources")]
    [InlineData("2.0", "/v1/allocations", "AllocatedResources")]
    [InlineData("2.0", "/v1/jobs", "Meta")]
    [InlineData("2.0", "/v1/node/pools", "")]
    [InlineData("2.0", "/v1/node/pool/default", "")]
    [InlineData("1.11", Node + "/allocations", "")]
    public async Task Read_IsSorted_AndLacksOnlyItsNulls_InEachEncoding(string version, string path, string nulls)
    {
        await using var server = await StartDemoAsync(version + "-macos");
        var expected = SortedJson.Of(JsonNode.Parse(Get(server, path).Text))!;
        foreach (var name in nulls.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            Assert.NotEmpty(expected.AsArray());
            Assert.All(expected.AsArray(), item => Assert.True(item![name] is null && item.AsObject().Remove(name)));
        }

        SwitchTo(server, version);

        var pretty = path + (path.Contains('?', StringComparison.Ordinal) ? "&pretty" : "?pretty");
        string[] texts =
        [
            Get(server, path).Text,
            Get(server, path, "Accept-Encoding: gzip").Gunzip(),
            Get(server, path, "Accept-Encoding: deflate").Inflate(),
            Get(server, pretty).Text,
            Get(server, pretty, "Accept-Encoding: gzip").Gunzip(),
        ];
        Assert.All(texts, text => Assert.Equal(expected.ToJsonString(), JsonNode.Parse(text)!.ToJsonString()));
        Assert.Contains("\n    ", texts[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1.9", "/v1/nodes")]
    [InlineData("1.6.3", "/v1/jobs")]
    [InlineData("2.0", "/_emulator/state")]
    [InlineData("2.0", "/v1/operator/autopilot/configuration")]
    [InlineData("2.0", "/v1/acl/token/self?pretty")]
    [InlineData("2.0", "/.well-known/jwks.json")]
    [InlineData("2.0", "/v1/node/00000000-0000-0000-0000-000000000000")]
    public async Task Suffix_ChangesNothing(string version, string path)
    {
        await using var server = await StartDemoAsync(version + "-macos");
        var expected = Get(server, path).Text;

        SwitchTo(server, version);

        Assert.Equal(expected, Get(server, path).Text);
    }

    [Fact]
    public async Task Events_AreSorted_AndPluginsLackTheirNulls()
    {
        await using var server = await ManualCluster.StartAsync();
        await server.RegisterAsync(more: """, "CSINodePlugins": {"ebs": {"PluginID": "ebs"}}""");

        using var stream = await RawStream.OpenAsync(server.Port, "?topic=Node");
        Assert.Equal("{}", await stream.NextLineAsync());
        var line = JsonNode.Parse((await stream.NextLineAsync())!)!;

        Assert.Equal(SortedJson.Of(line)!.ToJsonString(), line.ToJsonString());
        var plugin = line["Events"]![0]!["Payload"]!["Node"]!["CSINodePlugins"]!["ebs"]!.AsObject();
        Assert.DoesNotContain(plugin, member => member.Key is "ControllerInfo" or "NodeInfo");
    }

    [Fact]
    public async Task SuppliedResponse_StaysAsTheTestWroteIt()
    {
        await using var server = await ManualCluster.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/nodes", "Status": 200, "Text": "{\"b\":1,\"a\":2}"}""");

        Assert.Equal("""{"b":1,"a":2}""", Get(server, "/v1/nodes").Text);
    }

    [Theory]
    [InlineData("2.0-macos", "2.0", """{"CreateIndex":""")]
    [InlineData("2.0-macos", "2.0-linux", """{"CreateIndex":""")]
    [InlineData("2.0", "1.9", """{"Name":""")]
    public async Task BlockedReader_GetsTheFormOfTheReset(string before, string after, string start)
    {
        await using var server = await ManualCluster.StartAsync(before);
        var reader = server.SendAsync("GET", "/v1/node/pool/default?index=100");
        await server.SendOkAsync("GET", "/_emulator/requests/watchers");

        await server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{after}}"}""");

        Assert.StartsWith(start, (await reader).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Form_BelongsToOneCluster_AndIsPartOfASnapshot()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("POST", "/_emulator/clusters/mac", """{"NomadVersion": "2.0-macos"}""");
        Assert.Equal((false, true), (IsSorted("X-Emulator-Cluster: mac"), IsSorted()));

        await server.SendOkAsync("POST", "/_emulator/reset", """{"NomadVersion": "1.11-macos"}""");
        await server.SendOkAsync("PUT", "/_emulator/snapshots/mac");
        await server.SendOkAsync("POST", "/_emulator/reset");
        Assert.True(IsSorted());

        await server.SendOkAsync("POST", "/_emulator/snapshots/mac/restore");
        Assert.False(IsSorted());
        Assert.Equal("1.11-macos", (await server.SendOkAsync("GET", "/_emulator")).GetProperty("NomadVersion").GetString());

        bool IsSorted(params string[] headers) =>
            Get(server, "/v1/node/pool/default", headers).Text.StartsWith("""{"CreateIndex":""", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Export_ReadsBothForms()
    {
        await using var server = await StartDemoAsync("2.0");
        var expected = await Copies.ExportAsync(server);

        SwitchTo(server, "2.0-macos");
        var (seed, summary) = await Copies.ExportAsync(server);

        Assert.Equal(expected.Summary, Regex.Replace(summary, @" Start the server with --NomadVersion \S+-macos\. Pass [^.]+\.", ""));
        Assert.Equal(WithoutForm(expected.Seed), WithoutForm(seed));

        static string WithoutForm(string seed) => SortedJson.Of(JsonNode.Parse(seed))!.ToJsonString()
            .Replace("\"ControllerInfo\":null,", "", StringComparison.Ordinal)
            .Replace("\"NodeInfo\":null,", "", StringComparison.Ordinal);
    }

    private static Task<TestServer> StartDemoAsync(string version) => TestServer.StartAsync(settings =>
        TestServer.WithoutSimulation(settings) with { Seed = "demo", NomadVersion = version, Clock = new() { Mode = ClockMode.Manual } });

    // Unlike a reset, this keeps the IDs and times of the state.
    internal static void SwitchTo(TestServer server, string version)
    {
        var mode = server.Cluster.Get<CurrentMode>();
        mode.Value = mode.Value with { Version = EmulatedVersion.Parse(version)! };
    }

    private static RawResponse Get(TestServer server, string path, params string[] headers) =>
        RawHttp.Exchange(server.Port, "GET " + path, headers);
}
