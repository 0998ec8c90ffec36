using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program;

public sealed class ThirdPartyNoticesTests
{
    [Fact]
    public void Notices_NameEachLibraryOfTheProgram() => Assert.Empty(ContainedPackages().Except(NamedPackages()));

    [Fact]
    public void Notices_NameNoLibraryThatIsGone() => Assert.Empty(NamedPackages().Except(ContainedPackages()));

    private static IEnumerable<string> ContainedPackages()
    {
        var dependencies = JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "nomadnodes.deps.json")))!;
        return dependencies["libraries"]!.AsObject()
            .Where(library => (string?)library.Value!["type"] == "package")
            .Select(library => library.Key.Split('/')[0]);
    }

    /// <summary>In the first part of the notices, the name of each package is a line of its own.</summary>
    private static IEnumerable<string> NamedPackages() => File.ReadLines(Repository.PathOf("THIRD-PARTY-NOTICES.txt"))
        .SkipWhile(line => !line.StartsWith("The program nomadnodes contains", StringComparison.Ordinal))
        .TakeWhile(line => !line.StartsWith('='))
        .Where(line => line.Length > 0 && !line.Contains(' ', StringComparison.Ordinal));
}
