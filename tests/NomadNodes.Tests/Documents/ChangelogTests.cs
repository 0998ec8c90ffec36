using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>The notes of a release join its sections of CHANGELOG.md and docs/upgrade.md.</summary>
public sealed class ChangelogTests
{
    private static readonly string Changelog = Repository.PathOf("CHANGELOG.md");

    [Fact]
    public void EachVersion_LinksToItsUpgradeSteps()
    {
        var versions = VersionsAfter("## ", Changelog);
        var text = File.ReadAllText(Changelog);

        Assert.NotEmpty(versions);
        Assert.Equal(versions, VersionsAfter("### Upgrade to ", Changelog));
        Assert.Equal(versions, VersionsAfter("## Upgrade to ", Repository.PathOf("docs", "upgrade.md")));
        foreach (var digits in versions.Select(version => version.Replace(".", "", StringComparison.Ordinal)))
        {
            Assert.Contains($"(docs/upgrade.md#upgrade-to-{digits})", text, StringComparison.Ordinal);
        }
    }

    private static List<string> VersionsAfter(string heading, string file) =>
        [.. File.ReadLines(file).Where(line => line.StartsWith(heading, StringComparison.Ordinal)).Select(line => line[heading.Length..])];
}
