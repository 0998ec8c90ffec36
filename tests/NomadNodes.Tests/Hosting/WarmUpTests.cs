using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class WarmUpTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("nomadnodes-warm-up-");

    [Fact]
    public async Task WholeList_IsCreatedForAClient_AndNotByTheStart()
    {
        var seed = Path.Combine(_directory.FullName, "fleet.json");
        await File.WriteAllTextAsync(seed, """{"Fleet": {"Count": 300}}""");
        await using var app = await TestServer.StartAsync(TestServer.Settings with { Seed = seed });
        using var client = new HttpClient { BaseAddress = app.Address };
        var nodes = app.Cluster.Store.Current.Nodes.Rows;

        Assert.Null(nodes.WholeList);
        await client.GetStringAsync("/v1/nodes");
        Assert.NotNull(nodes.WholeList);
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
