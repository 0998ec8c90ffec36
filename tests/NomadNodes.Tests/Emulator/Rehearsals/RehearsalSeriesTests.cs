using System.Text.Json;
using NomadNodes.Emulator;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Emulator.Rehearsals.RehearsalSeed;

namespace NomadNodes.Tests.Emulator.Rehearsals;

public sealed class RehearsalSeriesTests
{
    [Fact]
    public async Task SameState_GivesTheSameReport_WhichShowsTheChance()
    {
        await using var server = await DecidedByChance.StartAsync();

        var report = await RehearseAsync(server, "\"Runs\": 40,");

        Assert.Equal((false, 40, "db", 1), (report.Passed, report.Runs, report.Jobs[0].JobID, report.Jobs[0].Lost));
        Assert.InRange(report.RunsWithLoss, 1, 39);
        Assert.StartsWith($"{report.RunsWithLoss} of 40 runs lost work. The result depends", report.Verdict, StringComparison.Ordinal);
        Assert.Equal(JsonSerializer.Serialize(report), JsonSerializer.Serialize(await RehearseAsync(server, "\"Runs\": 40,")));
    }

    [Theory]
    [InlineData(100, 10)]
    [InlineData(101, 1)]
    public async Task Runs_DependOnTheNumberOfNodes(int nodes, int runs)
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("POST", "/_emulator/nodes/scale", $$"""{"Count": {{nodes}}}""");

        var report = await server.SendOkAsync("POST", "/_emulator/rehearse", """{"Filter": "NodePool == default"}""");

        Assert.Equal(runs, report.GetProperty("Runs").GetInt32());
    }

    [Fact]
    public void WorstRun_IsTheFirstThatLosesMost() =>
        Assert.Equal("3s", RehearsalSeries.Summarize([Run("1s", 0), Run("2s", 1), Run("3s", 2), Run("4s", 2)]).Duration);

    [Fact]
    public void UnfinishedRun_IsWorseThanALoss()
    {
        var report = RehearsalSeries.Summarize([Run("1s", 5), Run("2s", 0) with { Finished = false }]);

        Assert.Equal(("2s", false), (report.Duration, report.Passed));
        Assert.StartsWith("1 of 2 runs did not finish. 1 of 2 runs lost work.", report.Verdict, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Note_NamesTheLengthOfBatchWork()
    {
        await using var server = await new RehearsalSeed("ab").Job("report", "b", type: "batch").StartAsync();

        Assert.EndsWith("100h0m0s, the value of Simulation:BatchDuration.", (await RehearseAsync(server)).Note, StringComparison.Ordinal);
    }

    [Fact]
    public async Task EmptyListOfNodes_DoesNotHideTheFilter()
    {
        await using var server = await new RehearsalSeed("ab").StartAsync();

        Assert.Equal(1, (await RehearseAsync(server, "\"Nodes\": [],")).Nodes);
    }

    private static RehearsalReport Run(string duration, int lost) =>
        new(1, Finished: true, duration, [new RehearsalJob("default", "web", "g", 5, 0, 5 - lost, "0s", "") { Lost = lost }], [], []);
}
