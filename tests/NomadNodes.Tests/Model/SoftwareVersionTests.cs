using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class SoftwareVersionTests
{
    [Theory]
    [InlineData("1", "", "")]
    [InlineData("v1.2.3.4+ent.1", "", "")]
    [InlineData("1.2.3-rc.1+ent", "rc.1", "rc.1")]
    [InlineData("1.2-0a", "0a", "0a")]
    [InlineData("1.2rc1", null, "rc1")]
    [InlineData("1.2-a~b", null, "a~b")]
    [InlineData("1.2-", null, "-")]
    [InlineData("", null, null)]
    [InlineData("v", null, null)]
    [InlineData("1.", null, null)]
    [InlineData("1..2", null, null)]
    [InlineData("1.2-a..b", null, null)]
    [InlineData("1.2+", null, null)]
    [InlineData("1+a+b", null, null)]
    [InlineData("1.2 ", null, null)]
    [InlineData("99999999999999999999", null, null)]
    public void Parse_FindsThePrerelease_OrRejectsTheText(string text, string? strict, string? loose)
    {
        Assert.Equal(strict, SoftwareVersion.Parse(text, strict: true)?.Prerelease);
        Assert.Equal(loose, SoftwareVersion.Parse(text, strict: false)?.Prerelease);
    }
}
