using NomadNodes.Settings;
using NomadNodes.Testing;

namespace FleetKeeper.Tests;

/// <summary>The upgrade of a fleet in a pool that is as untidy as a real one.</summary>
public sealed class KeeperClutterTests
{
    [Fact]
    public async Task Upgrade_PutsUpWithAllKindsOfClutter()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            // Tasks that stop between two rounds of the service would hide a termination that comes too early.
            o.StopDelay = TimeSpan.FromMinutes(2);
        });
        await using var fleet = new TestFleet(nomad);
        await fleet.LaunchAsync("v1");
        await fleet.LaunchAsync("v1");
        await nomad.Jobs.RunAsync("web", count: 4, j => j.WithResources(900, 64));
        Assert.Empty((await nomad.Pools.AddClutterAsync("default")).Skipped);

        // The batch work holds each of the two drains until its deadline.
        var keeper = fleet.StartKeeper();
        await nomad.Clock.RunUntilAsync(
            keeper, async () => (await nomad.Nodes.ListAsync("Meta.image == v1")).Count == 0, TimeSpan.FromHours(1));

        Assert.Equal(["v2", "v2"], (await fleet.ListAsync()).Select(machine => machine.Image));
        await nomad.History.ShouldHaveBeenAvailableAtLeastAsync(2);
        await nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
        await nomad.Warnings.ShouldBeEmptyAsync();
    }
}
