using NomadNodes.NodePools;
using NomadNodes.Nodes;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.State;

/// <summary>Nested collections can take minutes, so their filter ends when its client has left.</summary>
public sealed class AbortedFilterTests
{
    private const string Nested = "any Attributes as a { any Attributes as b { Name == x } }";

    [Theory]
    [InlineData("2.0")]
    [InlineData("1.9")]
    public async Task Filter_Ends_AndLeavesNoResultBehind(string version)
    {
        await using var server = await TestServer.StartAsync(settings => settings with { NomadVersion = version });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 2}""");
        var (nodes, pools) = (server.Cluster.Get<NodeReadService>(), server.Cluster.Get<NodePoolReadService>());
        var request = new NodeListRequest("", $"({Nested}) or Name != x", default, new ListOptions(0, "", false));
        var aborted = new CancellationToken(canceled: true);

        await Assert.ThrowsAsync<OperationCanceledException>(async () => await nodes.ListAsync(request, default, aborted));
        await Assert.ThrowsAsync<OperationCanceledException>(async () => await pools.NodesAsync("all", request, default, aborted));

        Assert.Equal(2, (await server.SendOkAsync("GET", $"/v1/nodes?filter={Uri.EscapeDataString(request.Filter)}")).GetArrayLength());
    }
}
