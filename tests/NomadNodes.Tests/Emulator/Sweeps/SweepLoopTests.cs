using NomadNodes.Emulator;

namespace NomadNodes.Tests.Emulator;

public sealed class SweepLoopTests
{
    private const string Point = "WRITE /v1/jobs#1";
    private const string BothCleanRuns = "clean TwoMinutes, lost Timers, clean Timers, clean Longest";

    /// <param name="bug">The reaction from which the run with the failure fails.</param>
    /// <param name="unbearable">The reaction from which all runs fail.</param>
    /// <param name="expected">The prolonged runs, in their order.</param>
    [Theory]
    [InlineData(null, null, "clean TwoMinutes, lost Timers", true)]
    [InlineData("Timers", null, $"{BothCleanRuns}, lost RealMinutes, lost Longest, lost Timers", false)]
    [InlineData("TwoMinutes", null, $"{BothCleanRuns}, lost RealMinutes, lost Timers", false)]
    [InlineData(null, "Timers", "clean TwoMinutes, lost Timers, clean Timers, lost RealMinutes", true)]
    [InlineData(
        "RealMinutes",
        "Timers",
        "clean TwoMinutes, lost Timers, clean Timers, lost RealMinutes, clean RealMinutes, lost RealMinutes",
        false)]
    [InlineData(
        null, "RealMinutes", "clean TwoMinutes, lost Timers, clean Timers, lost RealMinutes, clean RealMinutes, lost TwoMinutes", true)]
    public async Task Run_GetsTheLongestReaction_ThatTheTestCanBear(string? bug, string? unbearable, string expected, bool passes)
    {
        var result = await SweepAsync(order => Reaches(order, unbearable) || (order.Name is not null && Reaches(order, bug)));

        Assert.Equal((expected, passes), result);
    }

    /// <param name="failing">The runs that end inside a round.</param>
    /// <param name="expected">The prolonged runs, in their order.</param>
    [Theory]
    [InlineData("lost Timers, clean Timers, lost Longest", "clean TwoMinutes, lost Timers, clean Timers, lost RealMinutes")]
    [InlineData("lost Timers, clean Longest, lost Longest", $"{BothCleanRuns}, lost RealMinutes")]
    [InlineData("lost Timers", $"{BothCleanRuns}, lost RealMinutes, lost Longest, lost RealMinutes")]
    public async Task RunThatEndsInsideARound_GetsLessTime(string failing, string expected) =>
        Assert.Equal((expected, true), await SweepAsync(order => failing.Contains(NameOf(order), StringComparison.Ordinal)));

    private static string NameOf(RunOrder order) =>
        $"{(order.Name is null ? "clean" : "lost")} {(order.WaitsLongest ? "Longest" : order.Reaction)}";

    private static async Task<(string ProlongedRuns, bool HasPassed)> SweepAsync(Func<RunOrder, bool> fails)
    {
        List<string> runs = [];
        var loop = new SweepLoop(new SweepSetup(new SweepTerms(run => run, "", "", "", "")) { RealTime = true }, RunAsync);
        Assert.Null(await loop.RunAsync(CancellationToken.None));
        return (string.Join(", ", runs), loop.Report!.HasPassed);

        Task<SweepOutcome> RunAsync(RunOrder order, CancellationToken stop)
        {
            if (order.ProlongedCall is not null)
            {
                runs.Add(NameOf(order));
            }

            var seen = new SweepView([new(Point, [$"{Point}:lost"])], order.Name, [new("", default, "", "")], [], Steps: 1, Story: "");
            return Task.FromResult(new SweepOutcome(fails(order) ? "broken" : null, seen) { UntilCalls = 1, Reaction = order.Reaction });
        }
    }

    private static bool Reaches(RunOrder order, string? reaction) =>
        reaction is not null && order.Reaction >= Enum.Parse<Reaction>(reaction);
}
