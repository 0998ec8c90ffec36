using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/troubleshooting.md and docs/go-reference.md quote the messages that the program and the fixtures have.</summary>
public sealed partial class TroubleshootingTests
{
    [Theory]
    [InlineData("| the message says | cause | what to do |")]
    [InlineData("| reason | what to do |")]
    [InlineData("| message | cause |")]
    public void QuotedMessages_AreInTheSource(string table)
    {
        string[] projects = ["NomadNodes", "NomadNodes.Testing", "Shared"];
        var source = string.Concat(
            projects.SelectMany(project => Directory.GetFiles(Repository.PathOf("src", project), "*.cs", SearchOption.AllDirectories))
                .Select(File.ReadAllText));

        AssertQuotesAreIn(source, "troubleshooting.md", table);
    }

    [Theory]
    [InlineData("troubleshooting.md")]
    [InlineData("go-reference.md")]
    public void QuotedMessagesOfTheFixtures_AreInTheirSource(string page)
    {
        var plugin = Directory.GetFiles(Repository.PathOf("fixtures", "python", "pytest_nomadnodes"), "*.py", SearchOption.AllDirectories);
        var package = Directory.GetFiles(Repository.PathOf("fixtures", "go", "nomadtest"), "*.go");
        var source = string.Concat(plugin.Concat(package).Select(File.ReadAllText));

        AssertQuotesAreIn(source, page, "| the fixture says | cause | what to do |");
    }

    private static void AssertQuotesAreIn(string source, string page, string table)
    {
        var quoted = ManualTable.RowsOf(page, table)
            .SelectMany(cells => Code().Matches(cells[0]))
            .SelectMany(code => code.Groups[1].Value.Split('…', StringSplitOptions.TrimEntries))
            .ToList();

        Assert.NotEmpty(quoted);
        Assert.All(quoted, text => Assert.True(source.Contains(text, StringComparison.Ordinal), text));
    }

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex Code();
}
