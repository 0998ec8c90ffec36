using System.Net;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

/// <summary>The start of a server with its options.</summary>
public sealed class StartTests
{
    [Fact]
    public async Task StartAsync_ListensOnASeparateLoopbackPort()
    {
        await using var one = await NomadServer.StartAsync();
        await using var other = await NomadServer.StartAsync();
        using var client = one.CreateClient();

        Assert.True(one.Address.IsLoopback);
        Assert.NotEqual(one.Address, other.Address);
        Assert.Equal("[]", await client.GetStringAsync(new Uri("/v1/nodes", UriKind.Relative)));
    }

    [Fact]
    public async Task StartAsync_SharesNothing_BetweenTwo()
    {
        await using var one = await NomadServer.StartAsync();
        await using var other = await NomadServer.StartAsync();

        await one.Nodes.AddAsync();

        Assert.Single(await one.Nodes.ListAsync());
        Assert.Empty(await other.Nodes.ListAsync());
    }

    [Fact]
    public async Task StartAsync_ListsEveryError_IfSettingsAreWrong()
    {
        var error = await Assert.ThrowsAsync<SettingsException>(() => NomadServer.StartAsync(o =>
        {
            o.Seed = "nonsense";
            o.ClockScale = -1;
        }));

        Assert.Equal(2, error.Faults.Count);
    }

    public static TheoryData<Action<NomadServerOptions>> Contradictions() => new(
        o => (o.SeedFile, o.SeedDocument) = ("seed.json", "{}"),
        o => (o.Seed, o.SeedDocument) = ("demo", "{}"),
        o => o.Token = "2b778dd9-f5f1-6f29-b4b4-9a5fa948757a",
        o => o.Patience = TimeSpan.Zero);

    [Theory]
    [MemberData(nameof(Contradictions))]
    public async Task StartAsync_Rejects_IfOptionsContradictEachOther(Action<NomadServerOptions> configure) =>
        await Assert.ThrowsAnyAsync<ArgumentException>(() => NomadServer.StartAsync(configure));

    [Fact]
    public async Task StartAsync_Ends_IfItIsCancelled() =>
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            NomadServer.StartAsync(cancellationToken: new CancellationToken(canceled: true)));

    [Fact]
    public async Task Options_ReachTheServer()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.Clock = ClockMode.Manual;
            o.ClockStart = new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.Zero);
            o.Simulation = SimulationMode.Manual;
            o.Edition = Edition.Community;
            o.Adjust = settings => settings with { Http = settings.Http with { MaxBodyBytes = 1000 } };
        });

        var status = await nomad.State.StatusAsync();
        var tooLarge = await Assert.ThrowsAsync<NomadControlException>(() => nomad.State.ImportAsync(new string(' ', 2000) + "{}"));

        Assert.Equal(("community", "manual", "manual"), (status.Edition, status.Simulation, status.Clock.Mode));
        Assert.Equal(new DateTimeOffset(2030, 1, 2, 3, 4, 5, TimeSpan.Zero), status.Clock.Now);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, tooLarge.StatusCode);
    }

    [Fact]
    public async Task SimulationSeed_GivesTheSameHistory()
    {
        async Task<IReadOnlyList<string>> RunAsync()
        {
            await using var nomad = await NomadServer.StartAsync(o => (o.SimulationSeed, o.Clock, o.Acl) = (7, ClockMode.Manual, true));
            var node = await nomad.Nodes.AddAsync();
            await nomad.Jobs.RegisterAsync("web", j => j.WithCount(2));
            await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
            return [nomad.Token!, node.ID, .. (await nomad.Jobs.AllocationsAsync("web")).Select(one => one.ID)];
        }

        var first = await RunAsync();

        Assert.Equal(4, first.Count);
        Assert.Equal(first, await RunAsync());
    }
}
