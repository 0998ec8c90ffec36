using System.Text.RegularExpressions;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

public sealed partial class TestNameTests
{
    /// <summary>The option <c>--filter</c> selects by class, and a reader sees the names of files.</summary>
    [Fact]
    public void TestClass_HasTheNameOfItsFile() => Assert.Empty(
        from project in Directory.EnumerateDirectories(Repository.PathOf("tests"), "NomadNodes.*")
        from path in Directory.EnumerateFiles(project, "*.cs", SearchOption.AllDirectories)
        from declaration in TestClass().Matches(File.ReadAllText(path))
        let name = declaration.Groups[1].Value
        where name != Path.GetFileNameWithoutExtension(path)
        select $"{path} has the class {name}");

    [GeneratedRegex(@"^public (?:\w+ )*class (\w+Tests)\b", RegexOptions.Multiline)]
    private static partial Regex TestClass();
}
