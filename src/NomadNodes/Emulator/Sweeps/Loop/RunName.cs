namespace NomadNodes.Emulator;

/// <summary>What the name of a run, such as <c>WRITE /v1/node/:id/drain#1:lost</c>, says about its failure.</summary>
internal static class RunName
{
    public static string PointOf(string run) => run[..Math.Max(0, run.LastIndexOf(':'))];

    /// <summary>Gets whether the failure ends only when time passes.</summary>
    public static bool TakesTime(string run) => FailureOf(run) is not ("error" or "lost");

    public static bool IsCrash(string run) => FailureOf(run) is "crash-before" or "crash-after";

    private static string FailureOf(string run) => run[(run.LastIndexOf(':') + 1)..];
}
