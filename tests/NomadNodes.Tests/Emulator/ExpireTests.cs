using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A node that misses its heartbeat while the clock is running.</summary>
public sealed class ExpireTests : IAsyncLifetime
{
    private const int Nodes = 10;

    private readonly TestServer _server =
        new(settings => settings with { Simulation = settings.Simulation with { SchedulingDelay = TimeSpan.Zero } });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Response_ComesAfterTheAllocationsAreLost()
    {
        await _server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{Nodes}}}""");
        await _server.SendOkAsync(
            "PUT",
            "/v1/jobs",
            """{"Job": {"ID": "web", "Type": "system", "TaskGroups": [{"Name": "g","""
            + """ "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "i"}}]}]}}""");
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "0s"}""");
        var placed = (await _server.SendOkAsync("GET", "/v1/job/web/allocations")).EnumerateArray().ToList();
        Assert.Equal(Nodes, placed.Count);

        foreach (var allocation in placed)
        {
            await _server.SendOkAsync("PUT", $"/_emulator/node/{Text(allocation, "NodeID")}/expire");

            Assert.Equal("lost", Text(await _server.SendOkAsync("GET", $"/v1/allocation/{Text(allocation, "ID")}"), "ClientStatus"));
        }
    }

    private static string Text(JsonElement record, string member) => record.GetProperty(member).GetString()!;
}
