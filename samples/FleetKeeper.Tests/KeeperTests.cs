using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing;

namespace FleetKeeper.Tests;

/// <summary>
/// The service, its cloud and the cluster have one clock, which advances only while the service waits. A round of TEST_ROUNDS is one
/// upgrade of the fleet, and all rounds must have the same history.
/// </summary>
public sealed class KeeperTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact]
    public async Task OldMachines_AreReplacedOneAtATime_EvenIfAResponseIsLost()
    {
        await using var nomad = await StartNomadAsync();
        await using var fleet = new TestFleet(nomad);
        await fleet.LaunchAsync("v1");
        await fleet.LaunchAsync("v1");
        await nomad.Jobs.RunAsync("web", count: 4, j => j.WithResources(900, 64));
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/node/*/drain", AfterWrite = true, Status = 500, Count = 1 });

        var keeper = fleet.StartKeeper();
        await nomad.Clock.RunUntilAsync(keeper, async () => (await nomad.Nodes.ListAsync("Meta.image == v1")).Count == 0, Hour);

        Assert.Equal(["v2", "v2"], (await fleet.ListAsync()).Select(machine => machine.Image));
        await nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
        await nomad.Faults.ShouldHaveAppliedAsync();
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task Upgrade_HasTheSameHistory_InEveryRun()
    {
        var first = await UpgradeAsync();

        for (var run = 1; run < int.Parse(Environment.GetEnvironmentVariable("TEST_ROUNDS") ?? "2", null); run++)
        {
            Assert.Equal(first, await UpgradeAsync());
        }

        static async Task<string[]> UpgradeAsync()
        {
            await using var nomad = await StartNomadAsync();
            await using var fleet = new TestFleet(nomad);
            await fleet.LaunchAsync("v1");
            await fleet.LaunchAsync("v1");
            await nomad.Jobs.RunAsync("web", count: 4, j => j.WithResources(900, 64));

            var keeper = fleet.StartKeeper();
            await nomad.Clock.RunUntilAsync(keeper, async () => (await nomad.Nodes.ListAsync("Meta.image == v1")).Count == 0, Hour);

            await nomad.Warnings.ShouldBeEmptyAsync();
            return [.. (await nomad.History.GetAsync()).Changes.Select(change => $"{change.Time:O} {change.Name} {change.Change}")];
        }
    }

    [Fact]
    public async Task Pool_Grows_ByWhatAJobLacks()
    {
        await using var nomad = await StartNomadAsync();
        await using var fleet = new TestFleet(nomad);
        await nomad.Jobs.RegisterAsync("web", j => j.WithCount(6).WithResources(900, 64));

        await nomad.Clock.RunForAsync(fleet.StartKeeper(), TimeSpan.FromMinutes(10));

        Assert.Equal(3, (await fleet.ListAsync()).Length);
        Assert.Equal(6, (await nomad.Jobs.AllocationsAsync("web")).Count(allocation => allocation.ClientStatus == "running"));
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task Machine_ThatDoesNotBoot_GetsTenMinutes()
    {
        await using var nomad = await StartNomadAsync();
        await using var fleet = new TestFleet(nomad) { BootTime = Hour };
        await fleet.LaunchAsync("v2");
        var stuck = (await fleet.ListAsync())[0];
        fleet.BootTime = TimeSpan.FromMinutes(2);
        var keeper = fleet.StartKeeper();

        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromMinutes(10));
        Assert.Contains(stuck, await fleet.ListAsync());

        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromMinutes(1));
        Assert.DoesNotContain(stuck, await fleet.ListAsync());
    }

    [Fact]
    public async Task LostNode_IsReplacedAndPurged()
    {
        await using var nomad = await StartNomadAsync();
        await using var fleet = new TestFleet(nomad);
        var keeper = fleet.StartKeeper();
        await nomad.Clock.RunUntilAsync(keeper, async () => (await nomad.Nodes.ListAsync()).Count == 2, Hour);
        var lost = (await nomad.Nodes.ListAsync())[0];

        await nomad.Nodes.SilenceAsync(lost.ID);
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromMinutes(5));

        Assert.Equal(["ready", "ready"], (await nomad.Nodes.ListAsync()).Select(node => node.Status));
        Assert.Null(await nomad.Nodes.FindOrNullAsync(lost.ID));
    }

    [Fact]
    public async Task ReplacedNode_IsPurged_IfAFinishedJobKeepsItDisconnected()
    {
        await using var nomad = await StartNomadAsync();
        await using var fleet = new TestFleet(nomad);
        await fleet.LaunchAsync("v1");
        var disconnect = new JsonObject { ["LostAfter"] = 60_000_000_000 };
        await nomad.Jobs.RegisterAsync(
            "report", j => j.OfType("batch").Ending(TimeSpan.FromSeconds(1)).WithInGroup("Disconnect", disconnect));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(3));

        await nomad.Clock.RunForAsync(fleet.StartKeeper(), TimeSpan.FromMinutes(10));

        Assert.Empty(await nomad.Nodes.ListAsync("Meta.image == v1"));
    }

    private static Task<NomadServer> StartNomadAsync() =>
        NomadServer.StartAsync(o => (o.Clock, o.SimulationSeed) = (ClockMode.Manual, 1));
}
