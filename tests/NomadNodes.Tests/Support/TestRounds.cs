using System.Globalization;

namespace NomadNodes.Tests.Support;

/// <summary>TEST_ROUNDS sets the rounds of each test that repeats a run or plays random histories.</summary>
internal static class TestRounds
{
    /// <summary>Returns the value of the variable, or else the usual number of the test.</summary>
    public static int Or(int usual) =>
        Environment.GetEnvironmentVariable("TEST_ROUNDS") is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;
}
