using System.Collections.Concurrent;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class IdleDrainsTests
{
    private const string Idle = $$"""
        {"ID": "{{TestServer.NodeId}}", "Name": "a", "Status": "ready", "DrainStrategy": {"StartedAt": "2026-03-01T00:00:00Z"} }
        """;

    private const string Warning = "Nodes[0]: The node 'a' drains but has no allocations, so its drain completes at once. "
        + "To keep a drain, add the node's allocations to the seed, or set Simulation:DrainDelay.";

    [Fact]
    public async Task StartResetAndImport_WarnOfTheDrain_AndNotOfItsDeadline()
    {
        using var folder = new StorageDirectory();
        var file = Path.Combine(Directory.CreateDirectory(folder.Path).FullName, "seed.json");
        await File.WriteAllTextAsync(file, Idle);
        var log = new ConcurrentQueue<string>();

        await using var server = await TestServer.StartAsync(
            settings => settings with { Seed = file, Clock = new() { Mode = ClockMode.Manual }, Log = new() }, log: log.Enqueue);

        Assert.Contains(Warning, Assert.Single(log), StringComparison.Ordinal);
        Assert.Equal([Warning], WarningsOf(await server.SendOkAsync("POST", "/_emulator/reset")));
        Assert.Equal([Warning], WarningsOf(await server.SendOkAsync("PUT", "/_emulator/state", Idle)));
        Assert.False(await IsDrainingAsync(server));
    }

    [Fact]
    public async Task Warning_CountsTheOtherNodes()
    {
        await using var server = await ManualCluster.StartAsync();

        var response = await server.SendOkAsync("PUT", "/_emulator/state", """{"Nodes": [{}, {"Drain": true}, {"Drain": true}]}""");

        Assert.Matches(@"^Nodes\[1\]: The node drains .* for 1 other node\.", Assert.Single(WarningsOf(response)));
    }

    [Theory]
    [InlineData(0, $$"""[{"NodeID": "{{TestServer.NodeId}}"}]""")]
    [InlineData(60, "[]")]
    public async Task Drain_StaysWithoutAWarning_IfTheAdviceIsFollowed(int delay, string allocs)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new() { Mode = ClockMode.Manual },
            Simulation = new() { DrainDelay = TimeSpan.FromSeconds(delay) },
        });

        var response = await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Drain": true}],
             "Job": {"ID": "chore", "Type": "batch", "Allocs": {{allocs}},
                     "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);

        Assert.Empty(WarningsOf(response));
        Assert.True(await IsDrainingAsync(server));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Drain_Stays_IfTheSavedAllocationsFollowTheNode(bool asList)
    {
        await using var server = await ManualCluster.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Drain": true}],
             "Job": {"ID": "chore", "Type": "batch", "Allocs": [{"NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running"}],
                     "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);
        var allocs = await server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}/allocations");
        var saved = $"{await server.ReadNodeAsync()} {(asList ? allocs : allocs[0])}";

        var response = await server.SendOkAsync("PUT", "/_emulator/state", saved);

        Assert.Empty(WarningsOf(response));
        Assert.True(await IsDrainingAsync(server));
        await server.SendOkAsync("GET", $"/v1/allocation/{allocs[0].GetProperty("ID")}");
    }

    private static async Task<bool> IsDrainingAsync(TestServer server) =>
        (await server.SendOkAsync("GET", $"/v1/node/{TestServer.NodeId}")).GetProperty("Drain").GetBoolean();

    private static string[] WarningsOf(JsonElement response) =>
        response.TryGetProperty("Warnings", out var warnings) ? [.. warnings.EnumerateArray().Select(warning => warning.GetString()!)] : [];
}
