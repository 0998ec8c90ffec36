using NomadNodes.Model;
using static NomadNodes.Model.ApiVersion;

namespace NomadNodes.Tests.Versions;

public sealed class VersionOrderTests
{
    private static readonly ApiVersion[] All = [.. Enum.GetValues<ApiVersion>().Distinct()];

    [Fact]
    public void Versions_HaveTheOrderOfTheirReleases_AndEndWithTheDefault()
    {
        Assert.Equal(All, VersionRules.Columns.Select(column => column.Version));
        Assert.Equal(EmulatedVersion.Names.OrderBy(name => new Version(name)), EmulatedVersion.Names);
        Assert.Equal(Default, All[^1]);
        Assert.Equal(EmulatedVersion.DefaultText, EmulatedVersion.Names.Last());
    }

    [Fact]
    public void SinceAndUntil_WorkForEachVersion() => Assert.All(All, (limit, index) =>
    {
        Assert.Equal(All.Skip(index), All.Where(version => version.IsSince(limit)));
        Assert.Equal(All.Take(index + 1), All.Where(version => version.IsUntil(limit)));
    });

    [Fact]
    public void Range_HasItsEnds_AndTheVersionsBetweenThem()
    {
        Assert.Equal(All[..3], VersionsOf(VersionRange.UpTo(All[2])));
        Assert.Equal(All[1..4], VersionsOf(VersionRange.Between(All[1], All[3])));
        Assert.Equal(V1_9, Assert.Single(VersionsOf(VersionRange.Only(V1_9))));
    }

    // Responses of the default version come from caches, which ask no rule.
    [Fact]
    public void EachRule_HoldsForAnOlderVersion_AndNotForTheDefault()
    {
        var rules = typeof(VersionRules).GetProperties().Where(property => property.PropertyType == typeof(VersionRange)).ToList();

        Assert.NotEmpty(rules);
        Assert.All(rules, rule =>
        {
            var versions = VersionsOf((VersionRange)rule.GetValue(null)!);
            Assert.NotEmpty(versions);
            Assert.DoesNotContain(Default, versions);
        });
    }

    private static ApiVersion[] VersionsOf(VersionRange range) => [.. All.Where(version => version.Has(range))];
}
