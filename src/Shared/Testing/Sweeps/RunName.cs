using System.Globalization;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>What the name of a run, such as <c>WRITE /v1/node/:id/drain#1:lost</c>, says about its failure.</summary>
internal static class RunName
{
    /// <summary>The shape of the requests to which the failures of streams apply.</summary>
    public const string EventStream = "WATCH /v1/event/stream";

    /// <summary>The highest number that a point can have.</summary>
    public const int MaxDepth = 100;

    /// <summary>Gets the time from a crash to the restart.</summary>
    public static TimeSpan Downtime { get; } = TimeSpan.FromSeconds(20);

    /// <summary>Gets the time by which a slow response is late.</summary>
    public static TimeSpan SlowResponse { get; } = TimeSpan.FromSeconds(45);

    /// <summary>Gets the time that a client gets for its retry, if failures take real time.</summary>
    public static TimeSpan RealPause { get; } = TimeSpan.FromSeconds(15);

    /// <summary>Gets the time for which the stream of a gap has no events.</summary>
    public static TimeSpan Gap { get; } = TimeSpan.FromMinutes(1);

    public static string PointOf(string run) => run[..Math.Max(0, run.LastIndexOf(':'))];

    /// <summary>Gets the number of a point, such as 8 for <c>GET /v1/nodes#8</c>. Returns null for any other name.</summary>
    public static int? NumberOfPoint(string? name) =>
        name?.Split('#') is [_, var text] && int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number is >= 1 and <= MaxDepth
            ? number
            : null;

    /// <summary>Gets whether the failure ends only when time passes.</summary>
    public static bool TakesTime(string run) => FailureOf(run) is not ("error" or "lost" or "cut" or "closed");

    /// <summary>Gets whether the request takes effect, so that a test's condition can hold before the service has reacted.</summary>
    public static bool HidesAnEffect(string run) => FailureOf(run) is "lost" or "slow" or "crash-after" || BreaksStream(run);

    /// <summary>Gets whether the test's last RunUntilAsync goes on after the failure.</summary>
    public static bool IsProlonged(string run) => HidesAnEffect(run) || IsCrash(run);

    public static bool IsCrash(string run) => FailureOf(run) is "crash-before" or "crash-after";

    public static bool BreaksStream(string run) => FailureOf(run) is "cut" or "closed" or "gap";

    public static string FailureOf(string run) => run[(run.LastIndexOf(':') + 1)..];
}
