using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents.Guides;

/// <summary>Combines a test of docs/busy-pool.md with its stand-in from tests/fixtures/busy-pool, into which it can plant a bug.</summary>
internal static class BusyPoolPage
{
    public const string Path = "docs/busy-pool.md";

    // The page links to this test, and does not print it.
    private const string GoTest = "busy_pool_test.go";

    /// <summary>Gets the names of the services. fixtures/javascript/tests/busy-pool.test.mjs has the same ones.</summary>
    public static TheoryData<string> Services =>
        ["correct", "reads one page", "terminates early", "takes pending for ended", "purges at once"];

    /// <param name="command">The command that runs the test.</param>
    /// <param name="language">The language of the test.</param>
    /// <param name="standIn">The name of the stand-in's file.</param>
    /// <param name="service">One of the <see cref="Services"/>.</param>
    public static GuideRun RunOf(string command, string language, string standIn, string service)
    {
        var (name, test) = language == "go"
            ? (GoTest, Read(GoTest))
            : CodeBlock.AllOf(Path, language).Select(block => (block.File!, block.Text)).Single();
        var source = Read(standIn);
        var (code, failure) = service switch
        {
            "correct" => (source, null),
            "reads one page" => (source.Replace("X-Nomad-NextToken", "X-Unknown", StringComparison.Ordinal), "there is no drain-completed"),
            "terminates early" => (WithoutLine(source, "/allocations"), "but found 1: … ended-while-stopping"),
            "takes pending for ended" => (WithPendingAsEnded(source, language), "but found 1: … ended-while-stopping"),
            "purges at once" => (WithoutLine(source, "disconnected"), "but found 1: … purged-while-alive"),
            _ => throw new ArgumentOutOfRangeException(nameof(service)),
        };
        return new GuideRun(command, new Dictionary<string, string> { [name] = test, [standIn] = code }, failure);
    }

    private static string Read(string file) => File.ReadAllText(Repository.PathOf("tests", "fixtures", "busy-pool", file));

    private static string WithPendingAsEnded(string source, string language)
    {
        var separator = language switch
        {
            "csharp" => " or ",
            "go" => " && one.ClientStatus != ",
            _ => ", ",
        };
        return source.Replace("\"failed\"", $"\"failed\"{separator}\"pending\"", StringComparison.Ordinal);
    }

    private static string WithoutLine(string source, string part) => Regex.Replace(source, $".*{part}.*\n", "");
}
