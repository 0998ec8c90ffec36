using System.Net;
using System.Text.Json;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>Seeds whose nodes can run jobs, and the version that the cluster reports.</summary>
public sealed class SeedTests
{
    [Fact]
    public async Task ManagementTokenOfASeed_IsUsed_AlsoAfterAReset()
    {
        const string Secret = "5ec4e7a0-0000-4000-8000-000000000001";
        const string Seed = $$"""{"ACL": {"Tokens": [{"Type": "management", "SecretID": "{{Secret}}"}] } }""";
        await using var nomad = await NomadServer.StartAsync(o => (o.Acl, o.SeedDocument) = (true, Seed));

        await nomad.State.ResetAsync();

        Assert.Equal(Secret, nomad.Token);
        Assert.Empty(await nomad.Nodes.ListAsync());
    }

    [Fact]
    public async Task Seed_CanFillItsNodesAndHaveAFleet()
    {
        await using var nomad = await StartAsync("""
            {
              "Fill": true,
              "Nodes": [{"Name": "web-1", "Status": "ready"}],
              "Fleet": {"Count": 50, "NodePool": "gpu", "Template": {"NodeClass": "a100"}}
            }
            """);

        var web = await nomad.Jobs.RunAsync("web");
        var train = await nomad.Jobs.RunAsync("train", 50, j => j.InPool("gpu").WithConstraint("${node.class}", "=", "a100"));
        await nomad.Nodes.ScaleAsync(10);

        Assert.Equal("web-1", Assert.Single(web).NodeName);
        Assert.Equal(50, train.Count);
        Assert.Equal(10, (await nomad.Pools.NodesAsync("gpu")).Count);
    }

    [Fact]
    public async Task Fleet_IsRejected_WithThePlaceOfEachError()
    {
        var error =
            await Assert.ThrowsAsync<NomadControlException>(() => StartAsync("""{"Fleet": {"Count": -1, "NodePool": "all", "Size": 3}}"""));

        Assert.Equal(
            [
                "Fleet.Size: is not a known field. The fields are Count, NodePool, Template.",
                "Fleet.Count: -1 is not a whole number between 0 and 100000.",
                "Fleet.NodePool: 'all' is not a node pool that can hold nodes.",
            ],
            error.Errors);
    }

    [Fact]
    public async Task GeneratedNodes_HaveLoopbackAddresses()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Nodes.ScaleAsync(1000);
        await nomad.Nodes.AddAsync(20);

        var addresses = (await nomad.Nodes.ListAsync()).Select(node => IPAddress.Parse(node.Address)).ToList();

        Assert.All(addresses, address => Assert.True(IPAddress.IsLoopback(address) && address.GetAddressBytes()[1] > 0, $"{address}"));
        Assert.Equal(1020, addresses.Distinct().Count());
    }

    [Theory]
    [InlineData("00000000-0000-4000-8000-000000000###")]
    [InlineData("00000###-0000-4000-8000-000000000000")]
    [InlineData("5eed0###-0000-4000-8000-000000000###")]
    public async Task FilledNodes_HaveAnAddressEach_IfTheirIdsAreNumbered(string pattern)
    {
        var nodes = Enumerable.Range(100, 300).Select(number => new { ID = pattern.Replace("###", $"{number}", StringComparison.Ordinal) });

        await using var nomad =
            await NomadServer.StartAsync(o => o.SeedDocument = JsonSerializer.Serialize(new { Nodes = nodes, Fill = true }));

        Assert.Equal(
            300,
            (await nomad.Nodes.ListAsync()).Select(node => IPAddress.Parse(node.Address)).Distinct().Count(IPAddress.IsLoopback));
    }

    [Fact]
    public async Task Version_IsWhatTheAgentTheMembersAndTheNodesReport()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Version = "1.10.5");
        var node = await nomad.Nodes.AddAsync();
        using var client = nomad.CreateClient();

        var self = JsonSerializer.Deserialize<JsonElement>(await client.GetStringAsync(new Uri("/v1/agent/self", UriKind.Relative)));
        var members = JsonSerializer.Deserialize<JsonElement>(await client.GetStringAsync(new Uri("/v1/agent/members", UriKind.Relative)));

        Assert.Equal("1.10.5", self.GetProperty("member").GetProperty("Tags").GetProperty("build").GetString());
        var version = self.GetProperty("config").GetProperty("Version");
        Assert.Equal(("1.10.5", ""), (version.GetProperty("Version").GetString(), version.GetProperty("VersionPrerelease").GetString()));
        Assert.Equal("1.10.5", members.GetProperty("Members")[0].GetProperty("Tags").GetProperty("build").GetString());
        Assert.Equal("1.10.5", node.Attributes["nomad.version"]);
        await Assert.ThrowsAsync<SettingsException>(() => NomadServer.StartAsync(o => o.Version = "one"));
    }

    private static Task<NomadServer> StartAsync(string seed) =>
        NomadServer.StartAsync(o => (o.SeedDocument, o.Clock) = (seed, ClockMode.Manual));
}
