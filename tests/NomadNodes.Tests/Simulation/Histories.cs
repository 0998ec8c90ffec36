using System.Globalization;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// How many random histories a test plays: a few, or all in the <see cref="FullSuite"/>. NOMADNODES_HISTORIES sets another number, and
/// NOMADNODES_HISTORY the first seed, to repeat one that failed.
/// </summary>
internal static class Histories
{
    /// <summary>The variable with the first seed.</summary>
    public const string First = "NOMADNODES_HISTORY";

    /// <summary>The variable with the number of histories.</summary>
    public const string Number = "NOMADNODES_HISTORIES";

    public static IEnumerable<int> Seeds(int quick, int full) => Enumerable.Range(Read(First, 1), Count(quick, full));

    /// <summary>Some elements of a list, evenly distributed.</summary>
    public static IEnumerable<T> Some<T>(IReadOnlyList<T> all, int quick, int full)
    {
        var count = Math.Min(all.Count, Count(quick, full));
        return Enumerable.Range(0, count).Select(i => all[(int)((long)i * all.Count / count)]);
    }

    /// <summary>Gets the number of histories.</summary>
    public static int Count(int quick, int full) => Read(Number, FullSuite.Cases(quick, full));

    private static int Read(string variable, int usual) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;
}
