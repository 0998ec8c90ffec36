using NomadNodes.Emulator.Warnings;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/warnings.md lists the warnings and the hints that the program has.</summary>
public sealed class WarningsPageTests
{
    private const string Page = "warnings.md";

    [Fact]
    public void Page_HasAnEntry_ForEachKindOfWarning() => Assert.Equal(
        WarningKind.All.Order(StringComparer.Ordinal),
        ManualTable.RowsOf(Page, "| kind | the service | what to do |").Select(cells => cells[0].Trim('`')).Order(StringComparer.Ordinal));

    [Fact]
    public void Page_HasAnEntry_ForEachKindOfHint() =>
        Assert.Equal(HintKind.All, ManualTable.RowsOf(Page, "| hint | the service | what to do |").Select(cells => cells[0].Trim('`')));
}
