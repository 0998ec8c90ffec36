using System.Text.Json.Nodes;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class UsageTests
{
    [Fact]
    public async Task SetUsageAsync_DecidesTheStatisticsOfTheClient_UntilItIsCleared()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync(n => n.WithResources(cpu: 1000, memory: 1024));
        var stats = $"/v1/client/stats?node_id={node.ID}";

        await nomad.Nodes.SetUsageAsync(node.ID, cpu: 0.75, memory: 0.5, disk: 0.25);
        var set = (await client.GetFromJsonAsync<JsonNode>(stats))!;
        await nomad.Nodes.SetUsageAsync(node.ID);
        var simulated = (await client.GetFromJsonAsync<JsonNode>(stats))!;

        Assert.Equal(750, (double)set["CPUTicksConsumed"]!);
        Assert.Equal(512L << 20, (long)set["Memory"]!["Used"]!);
        Assert.Equal(25, (double)set["DiskStats"]![0]!["UsedPercent"]!);
        Assert.InRange((double)simulated["CPUTicksConsumed"]!, 1, 200);
    }

    [Fact]
    public async Task SetUsageAsync_RejectsAPercentage()
    {
        await using var nomad = await NomadServer.StartAsync();
        var node = await nomad.Nodes.AddAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.SetUsageAsync(node.ID, memory: 90));

        Assert.Equal(["Memory: 90 is not between 0 and 1. Use 0.9 for 90 %."], error.Errors);
    }
}
