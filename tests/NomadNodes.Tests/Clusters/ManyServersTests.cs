using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Clusters;

/// <summary>Servers come and go within one process, as the suites of its users start them.</summary>
public sealed class ManyServersTests
{
    [Fact]
    public async Task ManyAtOnce_StartRespondAndStop_Independently()
    {
        var ids = await Task.WhenAll(Enumerable.Range(0, 30).Select(async i =>
        {
            await using var server = await TestServer.StartAsync();
            using var client = new HttpClient { BaseAddress = server.Address };
            using var body = new StringContent($$"""{"Name": "node-{{i}}"}""");
            await client.PutAsync(new Uri("/_emulator/nodes", UriKind.Relative), body);
            Assert.Contains($"\"node-{i}\"", await client.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
            Assert.Equal(1, server.App.NodeCount);
            return server.App.ServerId;
        }));

        Assert.Distinct(ids);
    }

    [Fact]
    public async Task SecondDispose_DoesNothing()
    {
        var server = await TestServer.StartAsync();
        await server.DisposeAsync();

        await server.DisposeAsync();
    }

    [Fact]
    public async Task StoppedServer_IsFreed()
    {
        var server = await StartAndStopAsync();

        await Garbage.ShouldBeCollectedAsync(server);
    }

    private static async Task<WeakReference> StartAndStopAsync()
    {
        await using var server = await TestServer.StartAsync();
        using var client = new HttpClient { BaseAddress = server.Address };
        await client.GetStringAsync("/v1/nodes");
        return new WeakReference(server.Cluster.Store);
    }
}
