using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Tests;

/// <summary>A reset publishes its seed and its token at once.</summary>
public sealed class ResetGapTests
{
    private const string Secret = "5ec4e7a0-0000-4000-8000-000000000001";
    private const string TwoNodes = """{"Fill": true, "Nodes": [{"Name": "a", "Status": "ready"}, {"Name": "b", "Status": "ready"}]}""";
    private const string TokenWithoutSecret = """{"ACL": {"Tokens": [{"Name": "root", "Type": "management"}]}}""";

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, null)]
    [InlineData(true, Secret)]
    public async Task Watcher_AlwaysSeesTheSeed_AndKeepsItsToken(bool acl, string? token)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.Token, o.SeedDocument) = (acl, token, TwoNodes));

        await AssertWatchSeesAsync(nomad, nodes: 2);
    }

    [Theory]
    [InlineData("/v1/nodes", 0, 1)]
    [InlineData("/v1/node/pool/default/nodes", 0, 1)]
    [InlineData("/v1/nodes", 5, 0)]
    [InlineData("/v1/node/pools", 0, 0)]
    public async Task Watcher_GetsALowerIndexThanItsOwn_UnlessThatIs1(string path, int ahead, int lowered)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.SeedDocument = TwoNodes);
        using var http = nomad.CreateClient();
        var index = await ReadIndexAsync(path);
        var watch = ReadIndexAsync($"{path}?index={index + ahead}");
        await nomad.Requests.WaitForWatchersAsync(path);

        await nomad.State.ResetAsync();

        Assert.Equal((index - lowered, index), (await watch, await ReadIndexAsync(path)));

        async Task<int> ReadIndexAsync(string target)
        {
            using var response = await http.GetAsync(target);
            return int.Parse(response.Headers.GetValues("X-Nomad-Index").Single(), CultureInfo.InvariantCulture);
        }
    }

    [Fact]
    public async Task AdditionalCluster_KeepsItsToken()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var cluster = await nomad.Clusters.CreateAsync("other", o => o.Acl = true);

        await AssertWatchSeesAsync(cluster, nodes: 0);
    }

    [Fact]
    public async Task OtherSeed_ReplacesTheDocument_ButNotTheToken()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.SeedDocument) = (true, TwoNodes));

        await nomad.State.ResetAsync(o => o.Seed = "empty");
        var without = await nomad.Nodes.ListAsync();
        await nomad.State.ResetAsync();

        Assert.Empty(without);
        Assert.Equal(2, (await nomad.Nodes.ListAsync()).Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task SeededTokenWithoutASecret_KeepsTheGeneratedOne(bool isExported)
    {
        await using var source = await NomadServer.StartAsync(o => o.Acl = true);
        var seed = isExported ? await source.State.ExportAsync() : TokenWithoutSecret;
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.SeedDocument) = (true, seed));
        var token = nomad.Token;

        await AssertWatchSeesAsync(nomad, nodes: 0);

        Assert.Equal(token, nomad.Token);
    }

    [Fact]
    public async Task SimulationSeed_GivesTheNodesTheSameIds_AfterAReset()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.SimulationSeed, o.SeedDocument) = (true, 7, TwoNodes));
        var before = await nomad.Nodes.ListAsync();

        await nomad.State.ResetAsync();

        Assert.Equal(before.Select(node => node.ID), (await nomad.Nodes.ListAsync()).Select(node => node.ID));
    }

    [Theory]
    [InlineData("\"")]
    [InlineData("\u0001")]
    [InlineData("\U0001F600")]
    public async Task DocumentAtTheSizeLimit_IsNotTooLargeForAReset(string escapedInJson)
    {
        var seed = $"{TwoNodes} /* {string.Concat(Enumerable.Repeat(escapedInJson, 100_000))} */";
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            (o.Acl, o.SeedDocument) = (true, seed);
            o.Adjust = settings => settings with { Http = settings.Http with { MaxBodyBytes = Encoding.UTF8.GetByteCount(seed) } };
        });

        await AssertWatchSeesAsync(nomad, nodes: 2);
    }

    private static async Task AssertWatchSeesAsync(NomadServer nomad, int nodes)
    {
        using var http = nomad.CreateClient();
        var watch = http.GetAsync("/v1/nodes?index=1000000");
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes");

        var reset = nomad.State.ResetAsync();
        using var released = await watch;
        using var repeated = await http.GetAsync("/v1/nodes");
        await reset;

        foreach (var response in new[] { released, repeated })
        {
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            Assert.Equal(nodes, JsonNode.Parse(await response.Content.ReadAsStringAsync())!.AsArray().Count);
        }
    }
}
