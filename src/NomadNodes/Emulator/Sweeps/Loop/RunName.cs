namespace NomadNodes.Emulator;

/// <summary>What the name of a run, such as <c>WRITE /v1/node/:id/drain#1:lost</c>, says about its failure.</summary>
internal static class RunName
{
    /// <summary>Gets the time from a crash to the restart.</summary>
    public static TimeSpan Downtime { get; } = TimeSpan.FromSeconds(20);

    public static string PointOf(string run) => run[..Math.Max(0, run.LastIndexOf(':'))];

    /// <summary>Gets whether the failure ends only when time passes.</summary>
    public static bool TakesTime(string run) => FailureOf(run) is not ("error" or "lost");

    /// <summary>Gets whether the request takes effect, so that a test's condition can hold before the service has reacted.</summary>
    public static bool HidesAnEffect(string run) => FailureOf(run) is "lost" or "slow" or "crash-after";

    /// <summary>Gets whether the test's last RunUntilAsync goes on after the failure.</summary>
    public static bool IsProlonged(string run) => HidesAnEffect(run) || IsCrash(run);

    public static bool IsCrash(string run) => FailureOf(run) is "crash-before" or "crash-after";

    private static string FailureOf(string run) => run[(run.LastIndexOf(':') + 1)..];
}
