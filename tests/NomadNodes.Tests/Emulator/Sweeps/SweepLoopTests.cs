using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Tests.Emulator;

public sealed class SweepLoopTests
{
    private const string Point = "WRITE /v1/jobs#1";
    private const string CleanRunFails = "clean TwoMinutes, lost Timers, clean Timers, lost Timers, lost RealMinutes";
    private const string BothCleanRuns = "clean TwoMinutes, lost Timers, clean Timers, clean Longest";

    private static readonly SweepTerms Terms = new(run => run, "", "", "", "", "");

    /// <param name="bug">The reaction from which the run with the failure fails.</param>
    /// <param name="unbearable">The reaction from which all runs fail.</param>
    /// <param name="expected">The prolonged runs, in their order.</param>
    [Theory]
    [InlineData(null, null, "clean TwoMinutes, lost Timers", true)]
    [InlineData("Timers", null, $"{BothCleanRuns}, lost RealMinutes, lost Longest, lost Timers", false)]
    [InlineData("TwoMinutes", null, $"{BothCleanRuns}, lost RealMinutes, lost Timers", false)]
    [InlineData(null, "Timers", CleanRunFails, true)]
    [InlineData("RealMinutes", "Timers", $"{CleanRunFails}, clean RealMinutes, lost RealMinutes", false)]
    [InlineData(null, "RealMinutes", $"{CleanRunFails}, clean RealMinutes, lost RealMinutes, lost TwoMinutes", true)]
    public async Task Run_GetsTheLongestReaction_ThatTheTestCanBear(string? bug, string? unbearable, string expected, bool passes)
    {
        var result = await SweepAsync(order => Reaches(order, unbearable) || (order.Name is not null && Reaches(order, bug)));

        Assert.Equal((expected, passes), result);
    }

    /// <param name="failing">The runs that end inside a round.</param>
    /// <param name="expected">The prolonged runs, in their order.</param>
    [Theory]
    [InlineData("lost Timers, clean Timers, lost Longest", CleanRunFails)]
    [InlineData("lost Timers, clean Longest, lost Longest", $"{BothCleanRuns}, lost Timers, lost RealMinutes")]
    [InlineData("lost Timers", $"{BothCleanRuns}, lost RealMinutes, lost Longest, lost Timers, lost RealMinutes")]
    public async Task RunThatEndsInsideARound_GetsLessTime(string failing, string expected) =>
        Assert.Equal((expected, true), await SweepAsync(order => failing.Contains(NameOf(order), StringComparison.Ordinal)));

    [Fact]
    public async Task FailureThatDoesNotRepeat_IsNotExcused()
    {
        var runs = 0;

        var result = await SweepAsync(order => order.Name is not null && ++runs == 1);

        Assert.Equal(($"{BothCleanRuns}, lost RealMinutes, lost Longest, lost Timers", false), result);
    }

    [Theory]
    [InlineData(1, "1 failed", "(passed when it was repeated)")]
    [InlineData(2, "1 passed", $"{Point}:lost: broken")]
    public async Task OnlyRun_ShowsAFailureThatItHadBeforeItWasProlonged(int failures, string result, string line)
    {
        var runs = 0;
        var loop = new SweepLoop(new SweepSetup(Terms) { Only = $"{Point}:lost" }, (order, _) => Task.FromResult(
            OutcomeOf(order, fails: order.Name is not null && ++runs <= failures) with { HasEndedEarly = order.ProlongedCall is null }));

        await loop.RunAsync(CancellationToken.None);

        Assert.All([result, line], part => Assert.Contains(part, loop.Report!.ToString(), StringComparison.Ordinal));
    }

    [Fact]
    public async Task ExcusedRun_ShowsTheFailureOfItsRepetition_IfThatDiffers()
    {
        Queue<string> errors = new(["inside a round", "a second backup"]);
        var loop = new SweepLoop(new SweepSetup(Terms), (order, _) => Task.FromResult(
            OutcomeOf(order, fails: false) with { Error = NameOf(order) is "lost Timers" ? errors.Dequeue() : null }));

        await loop.RunAsync(CancellationToken.None);

        Assert.Matches($"{Point}:lost: inside a round\\s+{Point}:lost: a second backup", loop.Report!.ToString());
    }

    private static SweepOutcome OutcomeOf(RunOrder order, bool fails)
    {
        var seen = new SweepView([new(Point, [$"{Point}:lost"])], order.Name, [new("", default, "", "")], [], Steps: 1, Story: "");
        return new SweepOutcome(fails ? "broken" : null, seen) { UntilCalls = 1, Reaction = order.Reaction };
    }

    private static string NameOf(RunOrder order) =>
        $"{(order.Name is null ? "clean" : "lost")} {(order.WaitsLongest ? "Longest" : order.Reaction)}";

    private static async Task<(string ProlongedRuns, bool HasPassed)> SweepAsync(Func<RunOrder, bool> fails)
    {
        List<string> runs = [];
        var loop = new SweepLoop(new SweepSetup(Terms) { RealTime = true }, RunAsync);
        Assert.Null(await loop.RunAsync(CancellationToken.None));
        return (string.Join(", ", runs), loop.Report!.HasPassed);

        Task<SweepOutcome> RunAsync(RunOrder order, CancellationToken stop)
        {
            if (order.ProlongedCall is not null)
            {
                runs.Add(NameOf(order));
            }

            return Task.FromResult(OutcomeOf(order, fails(order)));
        }
    }

    private static bool Reaches(RunOrder order, string? reaction) =>
        reaction is not null && order.Reaction >= Enum.Parse<Reaction>(reaction);
}
