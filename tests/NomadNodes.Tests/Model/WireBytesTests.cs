using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class WireBytesTests
{
    [Fact]
    public void FailedWrite_LeavesNothingInTheNextResult()
    {
        Assert.Throws<FormatException>(() => WireBytes.Of(0, static (w, _) =>
        {
            w.Raw("1"u8);
            throw new FormatException();
        }));

        Assert.Equal("2"u8.ToArray(), WireBytes.Of(0, static (w, _) => w.Raw("2"u8)));
    }
}
