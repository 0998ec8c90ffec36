using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

/// <summary>The expected values are those of Nomad 1.11.3.</summary>
public sealed class GoByteSizeTests
{
    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(6, "6 B")]
    [InlineData(999, "999 B")]
    [InlineData(1000, "1.0 kB")]
    [InlineData(1049, "1.0 kB")]
    [InlineData(1050, "1.1 kB")]
    [InlineData(9949, "9.9 kB")]
    [InlineData(9950, "10 kB")]
    [InlineData(98_499, "98 kB")]
    [InlineData(98_500, "98 kB")]
    [InlineData(99_450, "100 kB")]
    [InlineData(99_499, "100 kB")]
    [InlineData(999_999, "1000 kB")]
    [InlineData(12_345_678, "12 MB")]
    [InlineData(15UL << 60, "17 EB")]
    public void Format_RoundsAsNomad(ulong bytes, string expected) => Assert.Equal(expected, GoByteSize.Format(bytes));

    [Theory]
    [InlineData("0", 0, null)]
    [InlineData("5.9", 5, null)]
    [InlineData("5 B ", 5, null)]
    [InlineData(".5k", 500, null)]
    [InlineData("1.5 KiB", 1536, null)]
    [InlineData("1,000k", 1_000_000, null)]
    [InlineData("2mi", 2_097_152, null)]
    [InlineData("2.01k", 2009, null)]
    [InlineData("1 EB", 1_000_000_000_000_000_000, null)]
    [InlineData("5 iB", 0, "unhandled size name: ib")]
    [InlineData("1e3", 0, "unhandled size name: e3")]
    [InlineData(" 5", 0, "strconv.ParseFloat: parsing \"\": invalid syntax")]
    [InlineData("1.2.3", 0, "strconv.ParseFloat: parsing \"1.2.3\": invalid syntax")]
    [InlineData("5 xb", 0, "unhandled size name: xb")]
    [InlineData("16EiB", 0, "too large: 16EiB")]
    public void TryParse_ReadsAsNomad(string text, ulong expected, string? expectedError)
    {
        var isValid = GoByteSize.TryParse(text, out var bytes, out var error);

        Assert.Equal((expectedError is null, expected, expectedError), (isValid, bytes, error));
    }
}
