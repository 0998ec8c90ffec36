using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Settings;

public sealed class SuggestionTests
{
    private static readonly string[] Names = ["Nodes", "NodePools", "Seed", "Fill"];

    [Theory]
    [InlineData("Nods", "Nodes")]
    [InlineData("nodes", "Nodes")]
    [InlineData("Ndoes", "Nodes")]
    [InlineData("node_pools", "NodePools")]
    [InlineData("Sed", "Seed")]
    [InlineData("Fil", "Fill")]
    [InlineData("Colour", null)]
    [InlineData("x", null)]
    [InlineData("", null)]
    public void Nearest_IsTheNameThatWasProbablyMeant(string name, string? nearest) =>
        Assert.Equal(nearest, Suggestion.Nearest(name, Names));

    [Fact]
    public void Nearest_IsNull_ForATextThatIsLongerThanEveryName() => Assert.Null(Suggestion.Nearest(new string('S', 1_000_000), Names));

    [Theory]
    [InlineData("Http:Prot", "Http:Port")]
    [InlineData("port", "Http:Port")]
    [InlineData("Http:MaxBodyBytes", "Http:Limits:MaxBodyBytes")]
    [InlineData("HTTP_PORT", "Http:Port")]
    [InlineData("Data:Dir", null)]
    public void Setting_IsFoundByItsNameOrByItsLastPart(string name, string? nearest) =>
        Assert.Equal(nearest, SettingNames.Nearest(name, SettingsBinder.Names()));
}
