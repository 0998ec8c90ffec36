using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Model;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Rehearsals;

public sealed class DrainOrderTests
{
    private const string MovesAtDeadline = """ "Migrate": {"MaxParallel": 0}, """;

    [Theory]
    [InlineData("a", "b", "")]
    [InlineData("b", "a", "")]
    [InlineData("a", "b", MovesAtDeadline)]
    public async Task Database_IsLost_IfOtherWorkMovesFirstAndTakesItsPlace(string web, string db, string migrate)
    {
        await using var server = await new RehearsalSeed("abcd")
            .WithVolume($"{db}c")
            .Job("web", web, 400, group: migrate)
            .Job("db", db, 400, job: "\"Priority\": 70,", group: migrate + RehearsalSeed.Volume())
            .Job("other", "c", 500)
            .StartAsync();

        var together = await RehearseBothAsync(server, "\"Runs\": 1,");
        var report = await RehearseBothAsync(server);

        Assert.True(together.Passed);
        Assert.False(report.Passed);
        Assert.Equal("db", Assert.Single(report.Jobs, job => job.Lost > 0).JobID);
        Assert.EndsWith($"the drains started in this order: {web}, {db}.", report.Verdict, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_DoesNotMoveToANodeThatIsDrainedLater()
    {
        await using var server = await new RehearsalSeed("ab")
            .Job("high", "a", 700, job: "\"Priority\": 90,")
            .Job("low", "b", 700, "batch", job: "\"Priority\": 20,", config: "\"run_for\": \"1m\",")
            .StartAsync();
        await server.SendOkAsync(
            "PUT", "/v1/operator/scheduler/configuration", """{"PreemptionConfig": {"ServiceSchedulerEnabled": true}}""");

        var report = await RehearseBothAsync(server, "\"Runs\": 3,");

        Assert.Equal("high", Assert.Single(report.Jobs, job => job.Lost > 0).JobID);
        Assert.Equal("3 of 3 runs lost work. In the reported run, the drains started together.", report.Verdict);
    }

    [Fact]
    public async Task Pass_ShowsTheFirstRun_AndEachDrainHasTheWholeTimeLimit()
    {
        await using var server = await new RehearsalSeed("abc").Job("web", "a").Job("db", "b").StartAsync();

        var report = await RehearseBothAsync(server, "\"Longest\": \"2s\", \"Runs\": 3,");

        Assert.Equal("The rehearsal passed in 3 runs.", report.Verdict);
        Assert.Equal("1.5s", report.Duration);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(9)]
    public void EachNode_IsFirstInOneOfTenRuns(int count)
    {
        var nodes = NodesOf(count);

        var orders = Enumerable.Range(2, 9).Select(run => DrainOrder.Of(nodes, run)).ToList();

        Assert.Equal(nodes, orders.Select(order => order.Nodes[0]).Distinct());
        Assert.All(orders, order => Assert.Equal(nodes, order.Nodes.OrderBy(node => node.Name, StringComparer.Ordinal)));
    }

    [Fact]
    public void TenRuns_TryAllOrdersOfThreeNodes() =>
        Assert.Equal(6, Enumerable.Range(2, 9).Select(run => DrainOrder.Of(NodesOf(3), run).Describe()).Distinct().Count());

    [Fact]
    public void LongOrder_IsNamedByItsFirstNodes() =>
        Assert.Matches(@"this order: n0(, n\d+){9}, and 2 more\.$", DrainOrder.Of(NodesOf(12), run: 2).Describe());

    private static List<Node> NodesOf(int count) => [.. Enumerable.Range(0, count).Select(number => new Node { Name = $"n{number}" })];

    private static Task<RehearsalReport> RehearseBothAsync(TestServer server, string fields = "") =>
        RehearsalSeed.RehearseAsync(server, fields, filter: "Name == a or Name == b");
}
