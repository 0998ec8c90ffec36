using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class PrintableTextTests
{
    [Theory]
    [InlineData(@"München C:\data ""a"" 🙂", @"München C:\data ""a"" 🙂")]
    [InlineData("a\r\n\tb", @"a\r\n\tb")]
    [InlineData("\0\u001b\u007f\u0085\u2028\u2029", @"\u0000\u001b\u007f\u0085\u2028\u2029")]
    public void Escape_ChangesOnlyLineEndsAndControlCharacters(string text, string expected) =>
        Assert.Equal(expected, PrintableText.Escape(text));

    [Fact]
    public void Exception_HasTheUsualForm()
    {
        var error = Assert.Throws<IOException>(Fail);

        Assert.Equal(error.ToString(), PrintableText.Of(error));

        static void Fail() => throw new IOException("outer", Record.Exception(() => Guid.Parse("inner")));
    }
}
