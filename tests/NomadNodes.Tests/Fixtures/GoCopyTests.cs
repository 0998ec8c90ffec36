using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>What build/join-go.sh writes is up to date.</summary>
public sealed partial class GoCopyTests
{
    [Fact]
    public void Copy_HasTheCodeOfAllFilesWithoutABuildTag()
    {
        var parts = Directory.GetFiles(Repository.PathOf("fixtures", "go", "nomadtest"), "*.go")
            .OrderBy(file => Path.GetFileName(file) != "nomadtest.go")
            .ThenBy(file => file, StringComparer.Ordinal)
            .Select(File.ReadAllText)
            .Where(text => !text.StartsWith("//go:build ", StringComparison.Ordinal));

        var copy = File.ReadAllText(Repository.PathOf("samples", "go", "nomadtest", "nomadtest.go")).Split('\n', 2);

        Assert.Contains("generated from fixtures/go/nomadtest", copy[0], StringComparison.Ordinal);
        Assert.True(
            CodeOf(copy[1]).SequenceEqual(parts.SelectMany(CodeOf)),
            "samples/go/nomadtest is out of date. Edit only the files in fixtures/, and run build/renew-fixtures.sh.");
    }

    private static string[] CodeOf(string file) => PackageAndImports().Replace(file, "").Split('\n', StringSplitOptions.RemoveEmptyEntries);

    [GeneratedRegex(@"(?m)^(package .*|import "".*|import \([^)]*\))$")]
    private static partial Regex PackageAndImports();
}
