using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Model;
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
        Assert.Equal("3s", Summarize(Run("1s", 0), Run("2s", 1), Run("3s", 2), Run("4s", 2)).Duration);

    [Fact]
    public void UnfinishedRun_IsWorseThanALoss()
    {
        var report = Summarize(Run("1s", 5), Run("2s", 0) with { Finished = false });

        Assert.Equal(("2s", false), (report.Duration, report.Passed));
        Assert.StartsWith("1 of 2 runs did not finish. 1 of 2 runs lost work.", report.Verdict, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Note_NamesTheLengthOfBatchWork()
    {
        await using var server = await new RehearsalSeed("ab").Job("report", "b", type: "batch").StartAsync();

        Assert.EndsWith("100h0m0s, the value of Simulation:BatchDuration.", (await RehearseAsync(server)).Note, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("service", 2000, false)]
    [InlineData("system", 2000, false)]
    [InlineData("service", 100, true)]
    public async Task Note_NamesTheJobsThatWereWaiting(string type, int memory, bool isPaused)
    {
        var seed = JsonNode.Parse(new RehearsalSeed("ab").Job("runs", "b").Job("waits", "", memory, type, count: 1).Json)!;
        seed["SchedulerConfiguration"] = new JsonObject { ["PauseEvalBroker"] = isPaused };
        await using var server = await new RehearsalSeed("").StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/state", seed.ToJsonString());

        var report = await RehearseAsync(server, "\"Runs\": 1,");

        Assert.True(report.Passed);
        Assert.Equal("These jobs were already waiting before the drain: waits.", report.Note);
    }

    [Theory]
    [InlineData("service", 100, true)]
    [InlineData("service", 700, false)]
    [InlineData("sysbatch", 100, false)]
    public async Task Verdict_NamesTheCheckbox_IfOnlySystemJobsAreLost(string type, int memory, bool isNamed)
    {
        var seed = new RehearsalSeed("ab").Job("logs", "ab", type: "system", count: 1).Job("work", "a", memory, type).Job("db", "b", 700);
        await using var server = await seed.StartAsync();

        var report = await RehearseAsync(server, "\"Runs\": 1,");

        Assert.False(report.Passed);
        Assert.Equal(isNamed, report.Verdict.Contains("'Leave system jobs running'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task EmptyListOfNodes_DoesNotHideTheFilter()
    {
        await using var server = await new RehearsalSeed("ab").StartAsync();

        Assert.Equal(1, (await RehearseAsync(server, "\"Nodes\": [],")).Nodes);
    }

    private static RehearsalReport Summarize(params RehearsalReport[] reports) =>
        RehearsalVerdict.Summarize([.. reports.Select(report => new RehearsalRun(report, DrainOrder.Of([new Node()], run: 1)))], "");

    private static RehearsalReport Run(string duration, int lost) =>
        new(1, Finished: true, duration, [new RehearsalJob("default", "web", "g", 5, 0, 5 - lost, "0s", "") { Lost = lost }], [], []);
}
