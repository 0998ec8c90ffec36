namespace NomadNodes.Filtering.Tests;

public sealed class ComparedValuesTests
{
    [Theory]
    [InlineData("Meta.rack == r1")]
    [InlineData("Meta.rack != r1")]
    [InlineData("""Meta["rack"] contains r""")]
    [InlineData("r not in Meta.rack")]
    [InlineData("""Meta[`rack`] not matches "^r" """)]
    [InlineData(""" "/Meta/rack" == r1""")]
    [InlineData("Name == a or not (Name == b and Meta.rack == r1)")]
    [InlineData("any Meta as key, value { value == r1 }")]
    [InlineData("all Meta as _, value { value matches r }")]
    [InlineData("any Meta as _, Name { Name == r1 }")]
    [InlineData("any Meta as _, value { any Drivers as name { value == r1 } }")]
    [InlineData("any Drivers as name { Meta.rack == r1 }")]
    public void Value_IsCompared(string filter) => Assert.True(Filter.Parse(filter).Compares("Meta", "rack"));

    [Theory]
    [InlineData("Meta.row == rack")]
    [InlineData("Meta.Rack == r1")]
    [InlineData("Attributes.rack == r1")]
    [InlineData("Name == Meta.rack")]
    [InlineData("rack in Meta")]
    [InlineData("Meta.rack is not empty")]
    [InlineData("Meta.rack is nil")]
    [InlineData("any Meta as key { key == rack }")]
    [InlineData("any Meta as key, value { key == rack and value is not empty }")]
    [InlineData("any Attributes as _, value { value == r1 }")]
    [InlineData("any Drivers as _, Meta { Meta.rack == r1 }")]
    [InlineData("any Meta as _, value { any Drivers as value { value == r1 } }")]
    public void Value_IsNotCompared(string filter) => Assert.False(Filter.Parse(filter).Compares("Meta", "rack"));

    [Fact]
    public void Path_CanLeadThroughAnElement() =>
        Assert.True(Filter.Parse("any Drivers as _, driver { driver.Healthy == true }").Compares("Drivers", "docker", "Healthy"));
}
