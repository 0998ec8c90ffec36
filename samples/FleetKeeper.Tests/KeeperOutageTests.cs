using NomadNodes.Settings;
using NomadNodes.Testing;

namespace FleetKeeper.Tests;

/// <summary>Healthy machines look broken if the network fails, or if the service reads the wrong pool.</summary>
public sealed class KeeperOutageTests
{
    [Fact]
    public async Task MisspelledPool_TerminatesNoMachine()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fleet = new TestFleet(nomad) { PoolSetting = "defualt" };
        var machines = await LaunchBusyMachinesAsync(nomad, fleet);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));

        await nomad.Clock.RunForAsync(fleet.StartKeeper(), TimeSpan.FromMinutes(2));

        Assert.Equivalent(machines, await fleet.ListAsync(), strict: true);
    }

    [Fact]
    public async Task Machine_InAnotherPool_IsNotTerminated()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fleet = new TestFleet(nomad);
        await fleet.LaunchAsync("v2");
        fleet.Pool = "other";
        await fleet.LaunchAsync("v2");
        var machines = await fleet.ListAsync();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(11));

        await nomad.Clock.RunForAsync(fleet.StartKeeper(), TimeSpan.FromMinutes(1));

        Assert.Equivalent(machines, await fleet.ListAsync(), strict: true);
    }

    [Fact]
    public async Task NetworkOutage_TerminatesNoMachine()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fleet = new TestFleet(nomad);
        var machines = await LaunchBusyMachinesAsync(nomad, fleet);
        var nodes = await nomad.Nodes.ListAsync();

        // One round sees only the first node down, and a later one sees only the last node still down.
        await nomad.Nodes.SetStatusAsync(nodes[0].ID, "down");
        var keeper = fleet.StartKeeper();
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromSeconds(10));
        await nomad.Nodes.SetStatusAsync(nodes[1].ID, "down");
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromMinutes(5));
        Assert.Equivalent(machines, await fleet.ListAsync(), strict: true);

        await nomad.Nodes.SetStatusAsync(nodes[0].ID, "ready");
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromSeconds(30));
        Assert.Equivalent(machines, await fleet.ListAsync(), strict: true);
    }

    [Fact]
    public async Task ReturningNode_KeepsItsMachine()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fleet = new TestFleet(nomad);
        var machines = await LaunchBusyMachinesAsync(nomad, fleet);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));
        var node = (await nomad.Nodes.ListAsync())[0];

        // Only one round sees the node initializing.
        await nomad.Nodes.SetStatusAsync(node.ID, "initializing");
        var keeper = fleet.StartKeeper();
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromSeconds(1));
        await nomad.Nodes.SetStatusAsync(node.ID, "ready");
        await nomad.Clock.RunForAsync(keeper, TimeSpan.FromMinutes(1));

        Assert.Equivalent(machines, await fleet.ListAsync(), strict: true);
    }

    [Fact]
    public async Task NetworkOutage_PurgesNoForeignNode()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await using var fleet = new TestFleet(nomad);
        var foreign = await nomad.Nodes.AddAsync();
        await nomad.Nodes.SilenceAsync(foreign.ID);

        await nomad.Clock.RunForAsync(fleet.StartKeeper(), TimeSpan.FromSeconds(90));

        Assert.Equal("down", (await nomad.Nodes.FindOrNullAsync(foreign.ID))?.Status);
    }

    private static async Task<Machine[]> LaunchBusyMachinesAsync(NomadServer nomad, TestFleet fleet)
    {
        await fleet.LaunchAsync("v2");
        await fleet.LaunchAsync("v2");
        await nomad.Jobs.RunAsync("web", count: 4, j => j.WithResources(900, 64));
        return await fleet.ListAsync();
    }
}
