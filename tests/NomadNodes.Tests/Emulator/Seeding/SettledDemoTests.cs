using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Seeding;

public sealed class SettledDemoTests
{
    [Fact]
    public async Task EveryJob_IsUnchanged_IfItIsPlannedOrRegisteredAsItWasRead()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Seed = "demo",
            Clock = settings.Clock with { Mode = NomadNodes.Settings.ClockMode.Manual },
        });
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
}
