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
}
