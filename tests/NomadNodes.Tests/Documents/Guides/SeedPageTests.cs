using System.Text.Json;
using NomadNodes.Tests.Documents.Commands;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Starts the program with the seeds of docs/seed-a-cluster.md and docs/copy-a-cluster.md.</summary>
[Trait("Level", "Landing")]
public sealed class SeedPageTests : IDisposable
{
    private static readonly CommandPage Page = CommandPage.Named("docs/seed-a-cluster.md");
    private static readonly CommandPage ExportPage = CommandPage.Named("docs/copy-a-cluster.md");

    private readonly Terminal _terminal = new();

    public void Dispose() => _terminal.Dispose();

    [ToolsFact("sh")]
    public async Task EmptySeed_HasNoNodes()
    {
        var command = Page.BlockWith("--Seed empty").Text;

        using var agent = await _terminal.StartAsync(command);

        Assert.Empty(await ListAsync(agent.Address, "/v1/nodes"));
    }

    [ToolsFact("sh")]
    public async Task ExampleSeed_RunsItsJob()
    {
        await _terminal.SaveAsync("cluster.json", Page.Files["cluster.json"]);

        using var agent = await _terminal.StartAsync(Page.BlockWith("./cluster.json").Text);
        using var client = agent.CreateClient();
        using var advance = await client.PostAsJsonAsync("/_emulator/clock/advance", new { By = "1m" });

        Assert.Equal(51, (await ListAsync(agent.Address, "/v1/node/pool/gpu/nodes")).Count);
        Assert.Single(await ListAsync(agent.Address, "/v1/allocations?filter=ClientStatus==running"));
    }

    [ToolsFact("sh")]
    public async Task ExportedSeed_HasTheNodesAndJobsOfItsCluster()
    {
        using var original = await _terminal.StartAsync("nomadnodes --Data:Directory=");
        using var client = original.CreateClient();
        using var added = await client.PutAsJsonAsync("/_emulator/nodes", new { Name = "not-in-the-demo" });
        added.EnsureSuccessStatusCode();
        var export = ExportPage.BlockWith("nomadnodes export").Text;

        await _terminal.RunAsync(export.Replace("nomad.example:4646", original.Address.Authority, StringComparison.Ordinal));
        using var copy = await _terminal.StartAsync(ExportPage.BlockWith("./seed.json").Text);

        Assert.Equal(await ListAsync(original.Address, "/v1/nodes"), await ListAsync(copy.Address, "/v1/nodes"));
        Assert.Contains("webapp", await ListAsync(copy.Address, "/v1/jobs"));
    }

    private static async Task<List<string?>> ListAsync(Uri server, string path)
    {
        using var client = new HttpClient { BaseAddress = server };
        var list = await client.GetFromJsonAsync<JsonElement>(path);
        return [.. list.EnumerateArray().Select(element => element.GetProperty("ID").GetString())];
    }
}
