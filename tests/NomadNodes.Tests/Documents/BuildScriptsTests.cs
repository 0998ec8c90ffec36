using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

public sealed class BuildScriptsTests
{
    [Fact]
    public void Readme_ListsEachScript()
    {
        var scripts = Directory.GetFiles(Repository.PathOf("build")).Where(file => Path.GetExtension(file) is ".sh" or ".py");
        var rows = ManualTable.RowsOf(Repository.PathOf("build", "README.md"), "| scripts | task |");

        Assert.Equal(
            scripts.Select(Path.GetFileName).Order(StringComparer.Ordinal),
            rows.SelectMany(cells => cells[0].Split(", ")).Select(name => name.Trim('`')).Order(StringComparer.Ordinal));
    }
}
