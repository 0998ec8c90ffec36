using NomadNodes.Http;

namespace NomadNodes.Tests.Http;

public sealed class UrlSecretsTests
{
    private readonly UrlSecrets _secrets = new(text => text is "22345678" or "01234567-89ab-cdef-0123-456789abcdef");

    [Theory]
    [InlineData("/?filter=Name%3D%3D%22web%22", "/?filter=Name%3D%3D%22web%22")]
    [InlineData("/?filter=ID%3D%3D%2222345678%22", "/?filter=redacted")]
    [InlineData("/?prefix=2234%35678", "/?prefix=redacted")]
    [InlineData("/?prefix=2234%35678&malformed=%", "/?prefix=redacted&malformed=%")]
    [InlineData("/?prefix=%22345678", "/?prefix=%redacted")]
    [InlineData("/01234567%2D89ab-cdef-0123-456789abcdef", "/redacted")]
    [InlineData("/01234567%2D89ab-cdef-0123-456789abcde0", "/01234567%2D89ab-cdef-0123-456789abcde0")]
    public void EscapedTarget_LosesOnlyItsSecrets(string target, string shown) => Assert.Equal(shown, _secrets.Hide(target));

    [Theory]
    [InlineData("01234567%2D89ab%2Dcdef%2D0123%2D456789abcdef")]
    [InlineData("01234567%2d89ab-cdef-0123-456789abcdef")]
    [InlineData("01234567%252D89ab%252Dcdef%252D0123%252D456789abcdef")]
    [InlineData("01234567-89%61b-cdef-0123-4567%389abcdef")]
    [InlineData("%zz01234567%2D89ab%2Dcdef%2D0123%2D456789abcdef%2")]
    public void EscapedSecret_IsHiddenWhole_AlthoughItsPiecesAreRecognized(string sent)
    {
        const string Digits = "0123456789abcdef0123456789abcdef";
        var secrets = new UrlSecrets(text => Digits.Contains(text.ToString().Replace("-", ""), StringComparison.Ordinal));

        Assert.Equal("/v1/nodes?prefix=redacted&a=%20", secrets.Hide($"/v1/nodes?prefix={sent}&a=%20"));
    }
}
