using NomadNodes.Settings;

namespace NomadNodes.Tests.Simulation;

public sealed class InvariantTests
{
    public static TheoryData<int> Seeds => [.. Histories.Seeds(3)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task RandomHistory_KeepsToTheRules_AtEveryCommit(int seed)
    {
        var simulation = new SimulationSettings { Seed = seed, Jitter = 0.5 };
        var auditor = new Auditor();
        var drains = new DrainAuditor();
        var bench = SimulationBench.WithAll(new ServerSettings { Simulation = simulation }, auditor, drains);
        await bench.InitializeAsync();
        var history = new History(bench.Store, bench.Services, bench.Driver, seed);

        await history.PlayAsync(250, Check);
        await history.EndAsync();

        Check();
        SettledState.CheckEnd(bench.Store.Current);
        Assert.InRange(auditor.Placements, 50, int.MaxValue);
        await bench.DisposeAsync();

        void Check()
        {
            SettledState.Check(bench.Store.Current, bench.Clock.GetUtcNow(), auditor);
            Assert.Empty(drains.OverdueDrains(bench.Store.Current));
        }
    }
}
