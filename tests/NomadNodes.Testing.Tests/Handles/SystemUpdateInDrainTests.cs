using System.Text.Json.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>A system job is updated while a node drains. The fixtures of other languages wait for the jobs of the explanation.</summary>
public sealed class SystemUpdateInDrainTests
{
    [Theory]
    [InlineData(ClockMode.Manual, 0)]
    [InlineData(ClockMode.Manual, 3)]
    [InlineData(ClockMode.Real, 1)]
    public async Task RunAsync_WaitsOnlyForTheOtherNodes(ClockMode clock, int otherNodes)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = clock);
        var old = await DrainUnderSystemJobAsync(nomad, otherNodes);

        var running = await nomad.Jobs.RunAsync("logs", 1, j => j.OfType("system").WithMeta("v", "2"));

        var deployment = await ReadAsync(nomad, "/v1/job/logs/deployment");
        Assert.Contains(running, allocation => allocation.ID == old);
        Assert.Equal(("running", otherNodes), ((string?)deployment["Status"], (int)deployment["TaskGroups"]![0]!["HealthyAllocs"]!));
        Assert.Empty((await ReadAsync(nomad, "/_emulator/explanation"))["Jobs"]!.AsArray());
    }

    [Fact]
    public async Task RunAsync_StillFails_IfTheOtherNodesAwaitAPromotion()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await DrainUnderSystemJobAsync(nomad, otherNodes: 2);
        var update = new JsonObject { ["MaxParallel"] = 1, ["Canary"] = 10 };

        await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("logs", 1, j => j.OfType("system").WithMeta("v", "2").WithInGroup("Update", update)));

        Assert.Single((await ReadAsync(nomad, "/_emulator/explanation"))["Jobs"]!.AsArray());
    }

    /// <returns>The ID of the system allocation on the draining node.</returns>
    private static async Task<string> DrainUnderSystemJobAsync(NomadServer nomad, int otherNodes)
    {
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("report", 1, j => j.OfType("batch").Ending(TimeSpan.FromHours(24)));
        for (var added = 0; added < otherNodes; added++)
        {
            await nomad.Nodes.AddAsync();
        }

        var running = await nomad.Jobs.RunAsync("logs", 1, j => j.OfType("system"));
        await nomad.Nodes.DrainAsync(node.ID);
        return running.Single(allocation => allocation.NodeID == node.ID).ID;
    }

    private static async Task<JsonNode> ReadAsync(NomadServer nomad, string path)
    {
        using var http = nomad.CreateClient();
        return (await http.GetFromJsonAsync<JsonNode>(path))!;
    }
}
