using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation.Clients;

public sealed class ClientDelayTests
{
    private const string Nightly =
        """{"Job": {"ID": "nightly", "Type": "batch", "Datacenters": ["*"],"""
        + """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}}]}]}}""";

    [Fact]
    public async Task BatchTask_StartsAndEnds_AfterTheDelaysOfTheSettings()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { StartDelay = TimeSpan.FromSeconds(10), BatchDuration = TimeSpan.FromSeconds(40) },
        });
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        await server.SendOkAsync("PUT", "/v1/jobs", Nightly);

        List<string?> statuses = [];
        foreach (var by in new[] { "9s", "2s", "38s", "2s" })
        {
            await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
            statuses.Add((await server.SendOkAsync("GET", "/v1/job/nightly/allocations"))[0].GetProperty("ClientStatus").GetString());
        }

        Assert.Equal(["pending", "running", "running", "complete"], statuses);
    }
}
