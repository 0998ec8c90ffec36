using System.Net;

namespace NomadNodes.Testing.Tests;

public sealed class NomadVersionsTests
{
    [Fact]
    public void Names_AreAllVersions() => Assert.Equal(["1.6", "1.7", "1.9", "1.11", "2.0"], NomadVersions.Names);

    [Theory]
    [MemberData(nameof(NomadVersions.All), MemberType = typeof(NomadVersions))]
    public async Task Handles_Work_InEveryVersion(string version)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.NomadVersion, o.Acl) = (version, true));
        await nomad.Pools.AddAsync("gpu");
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("web");
        await nomad.Jobs.WaitForRunningAsync("web");
        await nomad.Pools.UseAsync("default", 0.5);

        Assert.Equal(2, (await nomad.Allocations.OnNodeAsync(node.ID)).Count);
        Assert.StartsWith(version + ".", node.Attributes["nomad.version"], StringComparison.Ordinal);
        Assert.Equal(version, (await nomad.State.StatusAsync()).NomadVersion);
    }

    [Fact]
    public async Task Reset_AndANewCluster_ChooseTheVersion()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var other = await nomad.Clusters.CreateAsync("old", o => o.NomadVersion = "1.9");
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.BadRequest), (await FilterAsync(nomad), await FilterAsync(other)));

        await nomad.State.ResetAsync(o => o.NomadVersion = "1.6");
        await other.State.ResetAsync(o => o.NomadVersion = "1.11");

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.OK), (await FilterAsync(nomad), await FilterAsync(other)));
    }

    private static async Task<HttpStatusCode> FilterAsync(NomadServer nomad)
    {
        using var client = nomad.CreateClient();
        using var response = await client.GetAsync(new Uri("/v1/nodes?filter=LastDrain+is+nil", UriKind.Relative));
        return response.StatusCode;
    }
}
