using NomadNodes.Model;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>What build/renew-fixtures.sh writes is up to date. build/fixtures-check.py installs the packages.</summary>
public sealed class FixturePackageTests
{
    private const string Plugin = "fixtures/python/pytest_nomadnodes/version.py";
    private const string Module = "fixtures/go/nomadtest/nomadtest.go";
    private const string NpmPackage = "fixtures/javascript/package.json";
    private const string Advice = "is out of date. Run build/renew-fixtures.sh.";

    [Theory]
    [InlineData("fixtures/python/pyproject.toml", "version")]
    [InlineData(Plugin, "__version__")]
    [InlineData(Module, "const Version")]
    public void Package_HasTheVersionOfTheProduct(string file, string name) =>
        Assert.True(Read(file).Contains($"\n{name} = \"{ProductVersion.Text}\"\n", StringComparison.Ordinal), $"{file} {Advice}");

    [Fact]
    public void NpmPackage_HasTheVersionOfTheProduct() => Assert.True(
        Read(NpmPackage).Contains($"\"version\": \"{ProductVersion.Text}\",", StringComparison.Ordinal), $"{NpmPackage} {Advice}");

    [Theory]
    [InlineData("fixtures/javascript/LICENSE")]
    [InlineData("fixtures/python/LICENSE")]
    [InlineData("fixtures/go/LICENSE")]
    public void Package_HasTheLicence(string file) => Assert.True(Read(file) == Read("LICENSE"), $"{file} {Advice}");

    private static string Read(string file) => File.ReadAllText(Repository.PathOf(file));
}
