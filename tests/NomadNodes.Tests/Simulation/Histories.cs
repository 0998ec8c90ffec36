using System.Globalization;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// How many random histories a test plays: a few, all in the <see cref="FullSuite"/>, or <see cref="TestRounds"/>.
/// </summary>
internal static class Histories
{
    /// <summary>The variable with the first seed, to repeat a history that failed.</summary>
    public const string First = "TEST_SEED";

    private static int FirstSeed =>
        Environment.GetEnvironmentVariable(First) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : 1;

    public static IEnumerable<int> Seeds(int quick, int full) => Enumerable.Range(FirstSeed, Count(quick, full));

    /// <summary>Some elements of a list, evenly distributed.</summary>
    public static IEnumerable<T> Some<T>(IReadOnlyList<T> all, int quick, int full)
    {
        var count = Math.Min(all.Count, Count(quick, full));
        return Enumerable.Range(0, count).Select(i => all[(int)((long)i * all.Count / count)]);
    }

    /// <summary>Gets the number of histories.</summary>
    public static int Count(int quick, int full) => TestRounds.Or(FullSuite.Cases(quick, full));
}
