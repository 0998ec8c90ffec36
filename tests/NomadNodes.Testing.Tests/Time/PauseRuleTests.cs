using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Tests.Time;

public sealed class PauseRuleTests
{
    private const string Pausing = "The service may be at work between two requests.";

    private static readonly PauseRule Rule = new(Pause: TimeSpan.FromMilliseconds(50), Silence: TimeSpan.FromSeconds(1));
    private static readonly ActivitySample Silent = new();
    private static readonly ActivitySample Sleeper = new() { HasTimer = true };
    private static readonly ActivitySample Poller = new() { IsPolling = true };

    private static readonly Dictionary<string, (ActivitySample Seen, int IdleMilliseconds, string? Reason)> Verdicts = new()
    {
        ["a timer"] = (Sleeper, 50, null),
        ["a watcher"] = (Silent with { Watchers = 1 }, 50, null),
        ["a wait of a handle"] = (Silent with { HandleWaits = 1 }, 50, null),
        ["a poll"] = (Poller, 50, null),
        ["a long silence"] = (Silent, 1000, null),

        ["a part of the pause"] = (Sleeper, 49, Pausing),
        ["a short silence"] = (Silent, 999, Pausing),

        ["holds"] = (Sleeper with { Holders = ["a", "b"] }, 1000, "It is held by Clock.Hold() at a and at b. Dispose the hold."),
        ["a request"] = (Sleeper with { RequestInProgress = "Busy." }, 1000, "Busy."),
        ["a callback"] = (
            Sleeper with { IsInCallback = true }, 1000, "The callback of a timer has not returned, or a timer is due again and again."),
        ["a call of a handle"] = (Sleeper with { IsCallingHandle = true }, 1000, "A call of a handle is in progress."),
        ["a call to a cloud"] = (Sleeper with { IsCallingOthers = true }, 1000, "A call to another server is in progress."),
        ["a computation"] = (Sleeper with { IsComputing = true }, 1000, "Code of the service keeps running."),
    };

    // 20 ms of the pause are over, and the next look comes 8 ms later.
    private static readonly Dictionary<string, (ActivitySample? Previous, ActivitySample Seen, int IdleMilliseconds)> Pauses = new()
    {
        ["nothing happens"] = (Sleeper, Sleeper, 28),
        ["a write that wakes nothing"] = (Sleeper, Sleeper with { Index = 1 }, 28),
        ["a poll"] = (Poller, Poller, 28),
        ["an empty line for a service without timers"] = (Silent, Silent with { EmptyLines = 1 }, 28),
        ["a poll that blocks for a moment"] = (Poller, Poller with { Watchers = 1 }, 28),

        ["work"] = (Sleeper, Sleeper with { IsComputing = true }, 20),
        ["work of a poller"] = (Poller, Poller with { IsComputing = true }, 22),

        ["the first look"] = (null, Sleeper, 0),
        ["a timer, or the end of a hold"] = (Sleeper, Sleeper with { WakeUps = 1 }, 0),
        ["a response or an event"] = (Sleeper, Sleeper with { Activity = 1 }, 0),
        ["another response of a poller"] = (Poller, Poller with { Activity = 1 }, 0),
        ["an empty line for a service with a timer"] = (Sleeper, Sleeper with { EmptyLines = 1 }, 0),
        ["a new blocking query"] = (Sleeper, Sleeper with { Watchers = 1 }, 0),
        ["a write while a handle waits"] = (Sleeper with { HandleWaits = 1 }, Sleeper with { HandleWaits = 1, Index = 1 }, 0),
    };

    public static TheoryData<string> VerdictRows => [.. Verdicts.Keys];

    public static TheoryData<string> PauseRows => [.. Pauses.Keys];

    [Theory]
    [MemberData(nameof(VerdictRows))]
    public void Verdict_FollowsFromTheSigns(string row)
    {
        var (seen, idle, reason) = Verdicts[row];

        Assert.Equal(reason, Rule.Judge(seen, TimeSpan.FromMilliseconds(idle)));
    }

    [Theory]
    [MemberData(nameof(PauseRows))]
    public void Pause_GoesOn_StandsStill_OrBeginsAgain(string row)
    {
        var (previous, seen, expected) = Pauses[row];

        var idle = PauseRule.IdleAfter(TimeSpan.FromMilliseconds(20), previous, seen, TimeSpan.FromMilliseconds(8));

        Assert.Equal(TimeSpan.FromMilliseconds(expected), idle);
    }

    [Fact]
    public void SilentService_IsAtWork_IfTheRunHasNoSilence() => Assert.Equal(
        "The service has no timer, blocking query or event stream, and does not poll.",
        (Rule with { Silence = null }).Judge(Silent, TimeSpan.MaxValue));

    [Theory]
    [InlineData("Advance", false, false, "NoJudge")]
    [InlineData("Advance", false, true, "NoJudge")]
    [InlineData("Advance", true, false, "FixtureJudges")]
    [InlineData("Advance", true, true, "RunningClock")]
    [InlineData("Foreground", false, false, "ServerJudges")]
    [InlineData("Background", false, false, "ServerJudges")]
    [InlineData("Foreground", true, false, "FixtureJudges")]
    [InlineData("Background", true, true, "FixtureJudges")]
    public void Mode_FollowsFromTheMethodAndTheClock(string kind, bool isClockInUse, bool isClockRunning, string mode) =>
        Assert.Equal(mode, RunModes.Select(Enum.Parse<RunKind>(kind), isClockInUse, isClockRunning).ToString());
}
