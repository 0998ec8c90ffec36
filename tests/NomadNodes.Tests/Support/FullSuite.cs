namespace NomadNodes.Tests.Support;

/// <summary>With FULL_SUITE=true, as in CI, tests run all their random cases. Without it, they run a few, which is faster.</summary>
internal static class FullSuite
{
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("FULL_SUITE") == "true";

    /// <summary>Returns the number of cases for this run.</summary>
    public static int Cases(int quick, int full) => IsOn ? full : quick;
}
