using NomadNodes.Agent;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Simulation;

/// <summary>A round is one random history, whose rules are checked after each commit.</summary>
public sealed class InvariantTests
{
    private static readonly PreemptionConfig AllPreempt = new()
    {
        SystemSchedulerEnabled = true,
        SysBatchSchedulerEnabled = true,
        BatchSchedulerEnabled = true,
        ServiceSchedulerEnabled = true,
    };

    public static TheoryData<int> Seeds => Histories.SeedRows(quick: 1, release: 3);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RandomHistory_KeepsToTheRules_AtEveryCommit(int seed) =>
        Assert.InRange((await PlayAsync(seed, competes: false)).Placements, 50, int.MaxValue);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RandomHistory_GivesNoPortDeviceOrCoreTwice_IfAllJobsPreempt(int seed) =>
        Assert.InRange((await PlayAsync(seed, competes: true)).Preemptions, 1, int.MaxValue);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RandomHistory_KeepsToTheRules_InAnOlderVersion(int seed) =>
        Assert.InRange((await PlayAsync(seed, competes: false, version: seed % 2 == 0 ? "1.7" : "1.9")).Placements, 50, int.MaxValue);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RandomHistory_KeepsToTheRules_WithTheTimesOfJobs(int seed) =>
        Assert.InRange((await PlayAsync(seed, competes: false, useJobTimes: true)).Placements, 50, int.MaxValue);

    private static async Task<Auditor> PlayAsync(int seed, bool competes, string version = "2.0", bool useJobTimes = false)
    {
        var simulation = new SimulationSettings { Seed = seed, Jitter = 0.5, UseJobTimes = useJobTimes };
        var auditor = new Auditor();
        var drains = new DrainAuditor();
        var bench = SimulationBench.WithAll(new ServerSettings { Simulation = simulation, NomadVersion = version }, auditor, drains);
        await bench.InitializeAsync();
        var history = new History(bench.Store, bench.Services, bench.Driver, seed) { HasExclusiveResources = competes };
        if (competes)
        {
            var configuration = bench.Store.Current.Scheduling with { PreemptionConfig = AllPreempt };
            await bench.Get<OperatorConfigurations>().SetAsync(configuration, expected: null);
        }

        await history.PlayAsync(280, Check);
        await history.EndAsync();

        Check();
        SettledState.CheckEnd(bench.Store.Current);
        Assert.True(history.Boots.Completed > 0, "No machine has booted.");
        Assert.True(auditor.Disconnections > 0, "No node has been disconnected.");
        await bench.DisposeAsync();
        return auditor;

        void Check()
        {
            SettledState.Check(bench.Store.Current, bench.Clock.GetUtcNow(), auditor, bench.Get<CurrentMode>().ApiVersion);
            history.Boots.Check(bench.Store.Current, bench.Clock.GetUtcNow());
            Assert.Empty(drains.OverdueDrains(bench.Store.Current));
        }
    }
}
