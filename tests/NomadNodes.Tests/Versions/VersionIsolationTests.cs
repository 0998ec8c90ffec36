using System.Net;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>A version applies only to its own cluster, and changes the form of responses only for nodes and node pools.</summary>
public sealed class VersionIsolationTests
{
    private const string Node = "/v1/node/" + TestServer.NodeId;

    [Fact]
    public async Task CachedBodies_NeverCrossVersions()
    {
        await using var server = await TestServer.StartAsync(Manual);
        await server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        var node = "/v1/node/" + (await server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("NodeID").GetString();
        string[] paths = ["/v1/nodes?resources=true", node, node + "/allocations", "/v1/node/pools", "/v1/node/pool/all"];
        var mode = server.App.Cluster.Get<CurrentMode>();

        // The rows and leaves stay the same. They keep a body after it was read often.
        async Task<string[]> ReadAsync(string version)
        {
            mode.Value = mode.Value with { Version = EmulatedVersion.Parse(version)! };
            return await Task.WhenAll(paths.Select(async path =>
            {
                var texts = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => server.SendAsync("GET", path)));
                var text = Assert.Single(texts.Distinct()).Text;
                Assert.Equal(text, RawHttp.Exchange(server.Port, "GET " + path, "Accept-Encoding: gzip").Gunzip());
                return text;
            }));
        }

        var (oldest, newest, between) = (await ReadAsync("1.6"), await ReadAsync("2.0"), await ReadAsync("1.9"));

        Assert.All(oldest.Zip(newest), pair => Assert.NotEqual(pair.First, pair.Second));
        Assert.NotEqual(oldest[0], between[0]);
        Assert.Equal(oldest, await ReadAsync("1.6"));
        Assert.Equal(newest, await ReadAsync("2.0"));
    }

    [Fact]
    public async Task Clusters_OfOneServer_HaveTheirOwnVersions()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("POST", "/_emulator/clusters/old", """{"NomadVersion": "1.9"}""");

        Assert.Equal(301, RawHttp.Exchange(server.Port, "GET /v1//nodes", "X-Emulator-Cluster: old").Status);
        Assert.Equal(307, RawHttp.Exchange(server.Port, "GET /v1//nodes").Status);
    }

    [Theory]
    [InlineData("/v1/node/pools")]
    [InlineData("/v1/node/pool/default")]
    public async Task BlockedReader_GetsTheVersionOfTheReset(string path)
    {
        await using var server = await TestServer.StartAsync();
        var reader = server.SendAsync("GET", path + "?index=100");
        await server.SendOkAsync("GET", "/_emulator/requests/watchers");

        await server.SendOkAsync("POST", "/_emulator/reset", """{"NomadVersion": "1.9"}""");

        var (status, text) = await reader;
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.DoesNotContain("NodeIdentityTTL", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OtherEndpoints_StayAsTheyAre()
    {
        await using var server = await TestServer.StartAsync(settings => Manual(settings) with { Seed = "demo", NomadVersion = "1.6" });
        var port = server.Port;
        var allocation = (await server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ID").GetString();

        Assert.Equal(307, RawHttp.Exchange(port, "GET /v1//jobs").Status);
        Assert.Equal(400, RawHttp.Exchange(port, "GET /v1/jobs?per_page=x").Status);
        Assert.Equal(200, RawHttp.Exchange(port, "GET /v1/jobs?filter=Periodic+is+nil").Status);
        Assert.Contains("\"SecretsMB\"", RawHttp.Exchange(port, "GET /v1/allocation/" + allocation).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DataDirectory_OpensUnderEveryVersion_WithTheSameState()
    {
        using var folder = new StorageDirectory();
        Task<TestServer> StartAsync(string version) => TestServer.StartAsync(
            settings => Manual(settings) with { NomadVersion = version, Data = new DataSettings { Directory = folder.Path } });
        string exported;
        await using (var first = await StartAsync("2.0"))
        {
            await first.RegisterAsync(more: """
                , "Resources": {"CPU": 7}, "NodeMaxAllocs": 3, "NodeResources": {"Cpu": {"CpuShares": 8, "TotalCpuCores": 2}}
                """);
            await first.SendOkAsync("PUT", Node + "/eligibility", """{"Eligibility": "ineligible"}""");
            exported = (await first.SendAsync("GET", "/_emulator/state")).Text;
        }

        foreach (var version in NomadVersion.Supported)
        {
            await using var server = await StartAsync(version);
            var node = await server.ReadNodeAsync();
            var cores = node.GetProperty("NodeResources").GetProperty("Cpu").GetProperty("ReservableCpuCores");

            Assert.Equal(exported, (await server.SendAsync("GET", "/_emulator/state")).Text);
            Assert.Equal(version == "1.6", cores.ValueKind is JsonValueKind.Null);
            Assert.Equal(
                version is "1.11" or "2.0" ? 3 : 7,
                (node.TryGetProperty("Resources", out var sent) ? sent.GetProperty("CPU") : node.GetProperty("NodeMaxAllocs")).GetInt32());
        }
    }

    [Fact]
    public async Task SameWrites_GiveTheSameExportedState_InEveryVersion()
    {
        var states = await Task.WhenAll(NomadVersion.Supported.Select(async version =>
        {
            await using var server = await TestServer.StartAsync(settings => Manual(settings) with { NomadVersion = version });
            await server.RegisterAsync(more: """, "NodeResources": {"Memory": {"MemoryMB": 1}}""");
            await server.SendOkAsync("PUT", Node + "/drain", """{"DrainSpec": {"Deadline": 1}}""");
            await server.SendAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}""");
            return (await server.SendAsync("GET", "/_emulator/state")).Text;
        }));

        Assert.Contains("\"gpu\"", Assert.Single(states.Distinct()), StringComparison.Ordinal);
    }

    private static ServerSettings Manual(ServerSettings settings) => settings with
    {
        Simulation = new SimulationSettings { Mode = SimulationMode.Manual, Seed = 1 },
        Clock = new ClockSettings { Mode = ClockMode.Manual },
    };
}
