using NomadNodes.Testing;

namespace FleetKeeper.Tests;

/// <summary>The upgrade of a fleet, with a failure at one request in each run.</summary>
public sealed class KeeperSweepTests
{
    [Fact]
    public async Task Upgrade_SurvivesALostResponseAndACrash()
    {
        var result = await NomadSweep.RunAsync(UpgradeAsync, o =>
        {
            o.Failures = [SweepFailures.Lost, SweepFailures.CrashAfter];
            o.Depth = 1;
        });

        Assert.Contains("WRITE /v1/node/:id/purge#1:crash-after", result.Passed);
    }

    /// <summary>The whole sweep takes longer. Its trait lets a filter leave it out: <c>dotnet test --filter Level!=Release</c>.</summary>
    [Fact]
    [Trait("Level", "Release")]
    public async Task Upgrade_SurvivesEachFailure()
    {
        var result = await NomadSweep.RunAsync(UpgradeAsync);

        Assert.Contains("WRITE /v1/node/:id/purge#1:crash-after", result.Passed);
    }

    /// <summary>HttpClient.Timeout measures real time, so only a response that is slow in real time reaches it.</summary>
    [Fact]
    [Trait("Level", "Release")]
    public Task Upgrade_SurvivesARealTimeout() => NomadSweep.RunAsync(UpgradeAsync, o =>
    {
        o.RealTime = true;
        o.Failures = [SweepFailures.Slow];
        o.Depth = 1;
    });

    private static async Task UpgradeAsync(SweepRun run)
    {
        var nomad = run.Nomad;
        await using var fleet = new TestFleet(nomad);
        await fleet.LaunchAsync("v1");
        await fleet.LaunchAsync("v1");
        await nomad.Jobs.RunAsync("web", count: 4, j => j.WithResources(900, 64));

        run.StartService(fleet.StartKeeper);
        await nomad.Clock.RunUntilAsync(async () => (await nomad.Nodes.ListAsync("Meta.image == v1")).Count == 0, TimeSpan.FromHours(1));

        Assert.Equal(["v2", "v2"], (await fleet.ListAsync()).Select(machine => machine.Image));
        await nomad.History.ShouldHaveDrainedAtMostAsync(1);
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
    }
}
