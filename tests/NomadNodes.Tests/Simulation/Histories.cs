using System.Globalization;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>The random histories that a test plays. <see cref="TestRounds"/> can set another number of them.</summary>
internal static class Histories
{
    /// <summary>The variable with the first seed, to repeat a history that failed.</summary>
    public const string First = "TEST_SEED";

    private static int FirstSeed =>
        Environment.GetEnvironmentVariable(First) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : 1;

    public static IEnumerable<int> Seeds(int rounds) => Enumerable.Range(FirstSeed, TestRounds.Or(rounds));

    /// <summary>Returns a row for each seed of a release. The first <paramref name="quick"/> rows run at each level.</summary>
    public static TheoryData<int> SeedRows(int quick, int release) =>
    [
        .. Seeds(quick),
        .. Seeds(release).Except(Seeds(quick)).Select(seed => new TheoryDataRow<int>(seed).WithTrait("Level", "Release")),
    ];

    /// <summary>Some elements of a list, evenly distributed.</summary>
    public static IEnumerable<T> Some<T>(IReadOnlyList<T> all, int rounds)
    {
        var count = Math.Min(all.Count, TestRounds.Or(rounds));
        return Enumerable.Range(0, count).Select(i => all[(int)((long)i * all.Count / count)]);
    }
}
