namespace NomadNodes.Tests.Support;

internal static class TestTime
{
    /// <summary>The time at which the clocks of tests start.</summary>
    public static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
}
