using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Seeding;

public sealed class SettledDemoTests
{
    [Fact]
    public async Task EveryJob_IsUnchanged_IfItIsPlannedOrRegisteredAsItWasRead()
    {
        await using var server = await StartAsync();
        var allocations = await server.SendAsync("GET", "/v1/allocations?namespace=*");
        var jobs = await server.SendOkAsync("GET", "/v1/jobs?namespace=*");
        Assert.NotEqual(0, jobs.GetArrayLength());

        foreach (var stub in jobs.EnumerateArray())
        {
            var (path, query) = ($"/v1/job/{stub.GetProperty("ID")}", $"?namespace={stub.GetProperty("Namespace")}");
            var job = await server.SendOkAsync("GET", path + query);
            var plan = await server.SendOkAsync("POST", $"{path}/plan{query}", $$"""{"Diff": true, "Job": {{job}} }""");
            Assert.Equal("None", plan.GetProperty("Diff").GetProperty("Type").GetString());
            await server.SendOkAsync("POST", path + query, $$"""{"Job": {{job}} }""");
        }

        Assert.Equal(allocations, await server.SendAsync("GET", "/v1/allocations?namespace=*"));
    }

    /// <summary>A seed puts its allocations on their nodes without the scheduler, so they could contradict them.</summary>
    [Fact]
    public async Task EveryAllocation_IsPlacedAgain_IfOnlyItsNodeIsEligible()
    {
        await using var server = await StartAsync();
        var seeded = await server.SendOkAsync("GET", "/v1/allocations?namespace=*");
        var nodes = seeded.EnumerateArray().GroupBy(alloc => alloc.GetProperty("NodeID").GetString()).ToList();
        Assert.NotEmpty(nodes);

        foreach (var node in nodes)
        {
            await DrainAllAsync(server);
            await server.SendOkAsync("PUT", $"/v1/node/{node.Key}/eligibility", """{"Eligibility": "eligible"}""");
            await ManualCluster.AdvanceAsync(server, "1m");

            var running = await server.SendOkAsync("GET", "/v1/allocations?namespace=*&filter=ClientStatus == running");
            Assert.Empty(node.Select(PlaceOf).Except(running.EnumerateArray().Select(PlaceOf)));
        }
    }

    private static Task<TestServer> StartAsync() => TestServer.StartAsync(settings => settings with
    {
        Seed = "demo",
        Clock = settings.Clock with { Mode = NomadNodes.Settings.ClockMode.Manual },
    });

    private static async Task DrainAllAsync(TestServer server)
    {
        foreach (var node in (await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray())
        {
            await server.SendOkAsync("PUT", $"/v1/node/{node.GetProperty("ID")}/drain", """{"DrainSpec": {"Deadline": -1}}""");
        }

        await ManualCluster.AdvanceAsync(server, "1m");
    }

    private static string PlaceOf(JsonElement alloc) =>
        $"{alloc.GetProperty("Namespace")}/{alloc.GetProperty("Name")} on {alloc.GetProperty("NodeName")}";
}
