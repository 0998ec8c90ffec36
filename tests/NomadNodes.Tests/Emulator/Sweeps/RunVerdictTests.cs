using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Tests.Emulator;

public sealed class RunVerdictTests
{
    private const string Point = "WRITE /v1/node/:id/drain#1";

    /// <param name="seconds">The time from the injection to the end of the test, or null without an injection.</param>
    [Theory]
    [InlineData("error", 0, "", "Passed", "")]
    [InlineData("error", 0, "runs", "Passed", "")]
    [InlineData("error", 0, "error", "Failed", "broken")]
    [InlineData("error", null, "error", "Failed", "broken")]
    [InlineData("error", null, "", "NotReached", "No request reached the point")]
    [InlineData("election", 0, "error stalled", "NotTested", "no steps")]
    [InlineData("lost", null, "runs reached", "NotReached", "no effect")]
    [InlineData("lost", 0, "", "Passed", "")]
    [InlineData("lost", 0, "runs error", "Failed", "broken")]
    [InlineData("lost", 59, "runs", "NotTested", "Clock.RunForAsync")]
    [InlineData("lost", 60, "runs", "Passed", "")]
    [InlineData("slow", 45, "runs", "NotTested", "within a minute")]
    [InlineData("crash-before", 0, "", "NotTested", "before the crashed service was started again")]
    [InlineData("crash-before", 10, "runs Down", "NotTested", "before the crashed service was started again")]
    [InlineData("crash-before", 20, "runs Restarted", "Passed", "")]
    [InlineData("crash-after", 20, "runs Restarted", "NotTested", "within a minute")]
    [InlineData("crash-after", 20, "Restarted", "Passed", "")]
    [InlineData("crash-after", 119, "runs Ending", "NotTested", "before the crashed service was started again")]
    [InlineData("crash-after", 120, "runs Ending", "Failed", "It must end when it is cancelled.")]
    [InlineData("crash-after", 30, "error Ending", "Failed", "broken\nThe crashed service has not ended")]
    [InlineData("cut", null, "", "NotReached", "No request reached the point")]
    [InlineData("cut", null, "reached", "NotReached", "cut needs two")]
    [InlineData("closed", 59, "runs", "NotTested", "within a minute")]
    [InlineData("closed", 0, "", "Passed", "")]
    [InlineData("closed", 59, "error", "Failed", "broken\nThe run did not last until a minute after")]
    [InlineData("gap", 59, "", "NotTested", "during the gap")]
    [InlineData("gap", 119, "runs", "NotTested", "within a minute")]
    [InlineData("gap", 120, "runs", "Passed", "")]
    public void Result_FollowsFromTheFacts(string failure, int? seconds, string facts, string result, string reason)
    {
        var words = facts.Split(' ');
        PointView[] points = words.Contains("reached") ? [new(Point, [])] : [];
        var seen = new SweepView(points, null, seconds is null ? [] : [new("", default, "", "")], ["manual"], Steps: 1, Story: "")
        {
            Course = seconds is { } passed ? new FailureCourse(passed, NeedsClock: false, Requests: 0, Waiting: 0, Held: 0) : null,
        };
        var outcome = new SweepOutcome(words.Contains("error") ? "broken" : null, seen)
        {
            Untested = words.Contains("stalled") ? "no steps" : null,
            IsServiceRunning = words.Contains("runs"),
            Crash = Enum.TryParse<CrashPhase>(words[^1], out var phase) ? phase : CrashPhase.None,
        };

        var verdict = RunVerdict.Of($"{Point}:{failure}", outcome);

        Assert.Equal(result, verdict.Result.ToString());
        Assert.Contains(reason, verdict.Reason, StringComparison.Ordinal);
    }
}
