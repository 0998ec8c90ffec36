using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Scripts;

namespace NomadNodes.Tests.Emulator;

public sealed class ScriptJudgeTests
{
    private const string Outage = "stopped all allocations of the group g of the job shop (the clean run kept 2)";
    private const string SecondError = "a second start exited with 3, although it exits with 0 after the clean run";
    private const string SecondHarm = "a second start terminated a machine or purged a node that ran jobs: a was busy";
    private const string SecondHang = "a second start hangs: it has not ended within 9s of real time";
    private const string Six = "the group g of the job prod/shop has the count 6 (the clean run left 5)";

    private static readonly NodePicture A = new("a", "web", "ready", "eligible");
    private static readonly NodePicture B = A with { Name = "b" };
    private static readonly NodePicture ClosedA = A with { Scheduling = "ineligible" };
    private static readonly NodePicture ClosedB = B with { Scheduling = "ineligible" };
    private static readonly ScriptEnd Done = Leaving(A, B);

    private static readonly Dictionary<string, ScriptEnd> Ends = new()
    {
        ["done"] = Done,
        ["idle"] = Done with { HasChanged = false },
        ["error"] = Done with { Code = 3 },
        ["harm"] = Done with { LostWork = "a was busy" },
        ["hang"] = Done with { Code = 137, HungAfter = TimeSpan.FromSeconds(9) },
        ["hint"] = Done with { Mistakes = ["unread-page"] },
        ["error, hint"] = Done with { Code = 3, Mistakes = ["unread-page"] },
        ["unmet x"] = Done with { UnmetChecks = [new("x", "X")] },
        ["error, unmet x"] = Done with { Code = 3, UnmetChecks = [new("x", "X")] },
        ["error, unmet y"] = Done with { Code = 3, UnmetChecks = [new("y", "Y")] },
        ["a closed"] = Leaving(ClosedA, B),
        ["b closed"] = Leaving(A, ClosedB),
        ["both closed"] = Leaving(ClosedA, ClosedB),
        ["error, b closed"] = Leaving(A, ClosedB) with { Code = 3 },
        ["b down"] = Leaving(A, B with { Status = "down" }),
        ["b gone"] = Leaving(A),
        ["b in gpu"] = Leaving(A, B with { Pool = "gpu" }),
        ["a drains"] = Done with { OpenDrains = [A] },
        ["b drains"] = Done with { OpenDrains = [B] },
        ["a drained"] = ClosingA(drained: 1),
        ["a empty"] = ClosingA(drained: 0),
        ["a busy"] = ClosingA(drained: 0, "a"),
        ["outage"] = Keeping(0),
        ["error, outage"] = Keeping(0) with { Code = 3 },
        ["keeps 1"] = Keeping(1),
        ["keeps 2"] = Keeping(2),
        ["4"] = Counting(4),
        ["5"] = Counting(5),
        ["6"] = Counting(6),
        ["4, hint"] = Counting(4) with { Mistakes = ["unread-page"] },
        ["4, b down"] = Counting(4) with { Cluster = Leaving(A, B with { Status = "down" }).Cluster },
        ["5 on a"] = Counting(5, "a"),
        ["6 on a"] = Counting(6, "a"),
        ["6 on b"] = Counting(6, "b"),
        ["5 on both"] = Counting(5, "a", "b"),
        ["6 on b, closed"] = Counting(6, "b") with { Cluster = Leaving(A, ClosedB).Cluster },
        ["pool"] = Done with { Cluster = new([A, B], new Dictionary<string, string> { ["gpu"] = "created" }) },
    };

    [Theory]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    [InlineData(false, false, true)]
    public void ScriptWithoutARequestOrAChange_Fails(bool hasSentRequest, bool hasChanged, bool fails)
    {
        var verdict = ScriptJudge.JudgeIdleness(Done with { HasSentRequest = hasSentRequest, HasChanged = hasChanged });

        Assert.Equal(fails, verdict.Result is ScriptResult.Failed);
    }

    [Theory]
    [InlineData("done", null, null, null, "Passed")]
    [InlineData("b closed", null, null, null, "Passed")]
    [InlineData("error", null, null, null, "Failed exited with 3")]
    [InlineData("hint", null, null, null, "Failed exited with 0, and got unread-page")]
    [InlineData("harm", null, null, null, "Failed exited with 0, but terminated a machine or purged a node that ran jobs: a was busy")]
    [InlineData("harm", "done", null, null, "Failed exited with 0, but terminated a machine or purged a node that ran jobs: a was busy")]
    [InlineData("hang", "done", null, null, "Failed hangs: it has not ended within 9s of real time")]
    [InlineData("hint", "done", null, null, "Failed exited with 0, and got unread-page")]
    [InlineData("done", "done", null, null, "Passed")]
    [InlineData("idle", "idle", null, null, "Passed")]
    [InlineData("a closed", "b closed", null, null, "Passed")]
    [InlineData("b closed", "done", null, null, "Failed exited with 0, but b is still ineligible")]
    [InlineData("both closed", "b closed", null, null, "Failed exited with 0, but a is still ineligible")]
    [InlineData("b down", "done", null, null, "Failed exited with 0, but b is still down")]
    [InlineData("b gone", "done", null, null, "Failed exited with 0, but the pool web has 1 node too few")]
    [InlineData("b in gpu", "b gone", null, null, "Failed exited with 0, but b is one node too many in the pool gpu")]
    [InlineData("done", "pool", null, null, "Failed exited with 0, but the pool gpu was not created")]
    [InlineData("pool", "done", null, null, "Failed exited with 0, but the pool gpu was created")]
    [InlineData("a drains", "done", null, null, "Failed exited with 0 during the drain of a")]
    [InlineData("a drains", "b drains", null, null, "Passed")]
    [InlineData("done", "b drains", null, null, "Passed")]
    [InlineData("error", "done", null, null, "NeedsSecondStart")]
    [InlineData("idle", "done", null, null, "NeedsSecondStart")]
    [InlineData("error, b closed", "done", "done", null, "Passed")]
    [InlineData("error", "done", "error", null, "NeedsCleanSecondStart")]
    [InlineData("error", "done", "error", "error", "Passed")]
    [InlineData("error", "done", "error", "error, b closed", "Passed")]
    [InlineData("error", "done", "error", "done", $"Failed exited with 3, and {SecondError}")]
    [InlineData("error", "done", "error", "b gone", $"Failed exited with 3, and {SecondError}")]
    [InlineData("error", "done", "error, b closed", "b gone", $"Failed exited with 3, and {SecondError}")]
    [InlineData("idle", "done", "error", "done", $"Failed exited with 0 without a change, and {SecondError}")]
    [InlineData("error, hint", "done", "done", null, "Passed")]
    [InlineData("error, hint", "done", "hint", null, "Failed exited with 3, and got unread-page")]
    [InlineData("error", "done", "b closed", null, "NeedsCleanSecondStart")]
    [InlineData("error", "done", "b closed", "error", "Failed exited with 3, and after a second start, b is still ineligible")]
    [InlineData("idle", "done", "hint", "done", "Failed exited with 0 without a change, and a second start got unread-page")]
    [InlineData("error", "done", "harm", "done", $"Failed exited with 3, and {SecondHarm}")]
    [InlineData("error", "done", "harm", "b gone", $"Failed exited with 3, and {SecondHarm}")]
    [InlineData("error", "done", "harm", "hang", $"Failed exited with 3, and {SecondHarm}")]
    [InlineData("error", "done", "hang", "b gone", $"Failed exited with 3, and {SecondHang}")]
    [InlineData("error", "done", "hang", "harm", $"Failed exited with 3, and {SecondHang}")]
    [InlineData("error", "done", "hint", "b gone", "Failed exited with 3, and a second start got unread-page")]
    [InlineData("error", "done", "hint", "hint", "NotTested exited with 3, and left the nodes and pools as the clean run does")]
    [InlineData("error, b closed", "done", "b closed", "b gone", "NotTested exited with 3, and b is still ineligible")]
    [InlineData("error", "done", "harm", "harm", "NotTested exited with 3, and left the nodes and pools as the clean run does")]
    [InlineData("error", "done", "hang", "hang", "NotTested exited with 3, and left the nodes and pools as the clean run does")]
    [InlineData("a busy", "a drained", null, null, "Failed exited with 0, but a is not drained and still runs work")]
    [InlineData("a busy", "a empty", null, null, "Passed")]
    [InlineData("a empty", "a drained", null, null, "Passed")]
    [InlineData("a drained", "a busy", null, null, "Passed")]
    [InlineData(
        "error", "a drained", "a busy", "a drained",
        "Failed exited with 3, and after a second start, a is not drained and still runs work")]
    [InlineData("outage", null, null, null, "Passed")]
    [InlineData("outage", "keeps 2", null, null, $"Failed exited with 0, and {Outage}")]
    [InlineData("error, outage", "keeps 2", null, null, $"Failed exited with 3, and {Outage}")]
    [InlineData("outage", "keeps 1", null, null, "Passed")]
    [InlineData("outage", "outage", null, null, "Passed")]
    [InlineData("keeps 1", "keeps 2", null, null, "Passed")]
    [InlineData("error", "keeps 2", "outage", null, "Passed")]
    [InlineData("idle", "done", "done", null, "Passed exited with 0 without a change")]
    [InlineData("idle", "done", "error", "error", "Passed exited with 0 without a change")]
    [InlineData("error, unmet x", null, null, null, "Failed exited with 3")]
    [InlineData("unmet x", "done", null, null, "Failed exited with 0, and failed its check X")]
    [InlineData("unmet x", "unmet x", null, null, "Passed")]
    [InlineData("error, unmet x", "done", null, null, "Failed exited with 3, and failed its check X")]
    [InlineData("error, unmet x", "done", "error, unmet x", null, "Failed exited with 3, and failed its check X")]
    [InlineData("error, unmet x", "done", "unmet x", null, "Failed exited with 3, and failed its check X")]
    [InlineData("error, unmet y", "unmet x", "error, unmet y", null, "Failed exited with 3, and failed its check Y")]
    [InlineData("error, unmet x", "done", "done", null, "Failed exited with 3, and failed its check X")]
    [InlineData("error", "done", "unmet x", null, "NeedsCleanSecondStart")]
    [InlineData("error", "done", "unmet x", "done", "Failed exited with 3, and a second start failed its check X")]
    [InlineData("error", "done", "unmet x", "unmet x", "Passed")]
    [InlineData("error", "done", "unmet x", "b gone", "Passed exited with 3, and a second start failed its check X")]
    [InlineData("error, unmet x", "unmet x", "error, unmet x", "error, unmet x", "Passed")]
    [InlineData("error", "done", "error, unmet x", "error, unmet x", "Passed")]
    [InlineData("error", "done", "error, unmet x", "error", "Passed exited with 3, and a second start failed its check X")]
    [InlineData("5", "5", null, null, "Passed")]
    [InlineData("6", "5", null, null, $"Failed exited with 0, but {Six}")]
    [InlineData("6 on a", "5 on a", null, null, $"Failed exited with 0, but {Six}")]
    [InlineData("6 on a", "5 on both", null, null, $"Failed exited with 0, but {Six}")]
    [InlineData("6 on b", "5 on a", null, null, $"Passed exited with 0, but {Six}")]
    [InlineData("6 on b, closed", "5 on a", null, null, "Failed exited with 0, but b is still ineligible")]
    [InlineData("4", "5", null, null, "NeedsSecondStart")]
    [InlineData("4", "5", "5", null, "Passed exited with 0 without a change")]
    [InlineData("6", "5 on a", "5 on a", null, "Passed exited with 0 without a change of a node or a pool")]
    [InlineData("4, hint", "5", null, null, "Failed exited with 0, and got unread-page")]
    [InlineData("4, b down", "5", null, null, "Failed exited with 0, but b is still down")]
    [InlineData("error", "5", "5", null, "Passed")]
    [InlineData("error", "5", "6", null, "NeedsCleanSecondStart")]
    [InlineData("error", "5", "6", "5", $"Failed exited with 3, and after a second start, {Six}")]
    [InlineData("error", "5", "6", "6", $"NotTested exited with 3, and after a second start, {Six}")]
    [InlineData("error", "5 on a", "6 on b", null, $"Passed exited with 3, and after a second start, {Six}")]
    [InlineData("error", "5", "6 on b, closed", "6", "Failed exited with 3, and after a second start, b is still ineligible")]
    [InlineData("error", "5", "unmet x", "6", "Failed exited with 3, and a second start failed its check X")]
    public void Judge_FollowsTheTable(string first, string? clean, string? second, string? cleanSecond, string expected)
    {
        var verdict = ScriptJudge.Judge(Ends[first], Find(clean), Find(second), Find(cleanSecond));

        Assert.Equal(expected, $"{verdict.Result} {verdict.Finding}".TrimEnd());
    }

    [Fact]
    public void Finding_IsOneShortLine()
    {
        NodePicture[] nodes = [.. Enumerable.Range(0, 100).Select(number => A with { Name = $"line\n{number}" })];

        var verdict = ScriptJudge.Judge(Leaving(Array.ConvertAll(nodes, node => node with { Status = "down" })), Leaving(nodes));

        Assert.Matches(@"\A.*, and 97 more\z", verdict.Finding);
    }

    private static ScriptEnd? Find(string? name) => name is null ? null : Ends[name];

    private static ScriptEnd ClosingA(int drained, params string[] busy) =>
        Done with { Cluster = Leaving(ClosedA, B).Cluster with { DrainedCount = drained, IneligibleWithWork = busy } };

    private static ScriptEnd Keeping(int lowest) => Done with { LowestRunning = new() { [new GroupKey("default", "shop", "g")] = lowest } };

    private static ScriptEnd Counting(int count, params string[] nodes) => Done with
    {
        Counts = new() { [new GroupKey("prod", "shop", "g")] = count },
        HasScaled = count != 4,
        HasChanged = nodes.Length > 0,
        NodesWorkedOn = nodes,
    };

    private static ScriptEnd Leaving(params NodePicture[] nodes) =>
        new(0, new ClusterPicture(nodes, new Dictionary<string, string>())) { HasChanged = true };
}
