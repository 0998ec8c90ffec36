using System.Text.RegularExpressions;

namespace NomadNodes.Tests.Support;

internal static partial class TestRunnerOutput
{
    /// <summary>pytest, <c>go test -v</c> and <c>node --test</c> also exit with 0 if they have skipped tests.</summary>
    public static void ShouldHaveNoSkips(string output) => Assert.False(Skip().IsMatch(output), $"A test was skipped:\n{output}");

    [GeneratedRegex(@"[1-9]\d* skipped|--- SKIP|[ℹ#] skipped [1-9]")]
    private static partial Regex Skip();
}
