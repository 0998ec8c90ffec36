using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model;

public sealed class TimestampTests
{
    [Theory]
    [InlineData("2026-01-02T03:04:05Z", "2026-01-02T03:04:05Z")]
    [InlineData("2026-01-02T03:04:05.120000Z", "2026-01-02T03:04:05.12Z")]
    [InlineData("2026-01-02T03:04:05.000001Z", "2026-01-02T03:04:05.000001Z")]
    [InlineData("2026-01-02T03:04:05.123456789Z", "2026-01-02T03:04:05.123456789Z")]
    [InlineData("2026-01-02T03:04:05.1234567899999Z", "2026-01-02T03:04:05.123456789Z")]
    [InlineData("2026-01-02T03:04:05,5Z", "2026-01-02T03:04:05.5Z")]
    [InlineData("2026-01-02T03:04:05+00:00", "2026-01-02T03:04:05Z")]
    [InlineData("2026-01-02T03:04:05.5+05:30", "2026-01-02T03:04:05.5+05:30")]
    [InlineData("2026-01-02T03:04:05-11:00", "2026-01-02T03:04:05-11:00")]
    [InlineData("0001-01-01T00:00:00Z", "0001-01-01T00:00:00Z")]
    [InlineData("0001-01-01T00:00:00+01:00", "0001-01-01T00:00:00+01:00")]
    [InlineData("9999-12-31T23:59:59.999999999Z", "9999-12-31T23:59:59.999999999Z")]
    [InlineData("2024-02-29T00:00:00Z", "2024-02-29T00:00:00Z")]
    public void TryParse_PrintsTheSame_IfRfc3339(string text, string expected)
    {
        Assert.True(Timestamp.TryParse(text, out var time));
        Assert.Equal(expected, time.ToString());
    }

    [Theory]
    [InlineData("")]
    [InlineData("2026-01-02")]
    [InlineData("2026-01-02T03:04:05")]
    [InlineData("2026-01-02 03:04:05Z")]
    [InlineData("2026-01-02T03:04:05z")]
    [InlineData("2026-01-02T03:04:05.Z")]
    [InlineData("2026-01-02T03:04:05.5")]
    [InlineData("2026-01-02T24:04:05Z")]
    [InlineData("2026-01-02T03:04:60Z")]
    [InlineData("2026-02-29T00:00:00Z")]
    [InlineData("2026-01-02T03:04:05+0530")]
    [InlineData("2026-01-02T03:04:05+24:00")]
    [InlineData("2026-01-02T03:04:05+05:60")]
    [InlineData("2026-01-02T03:04:05+5:300")]
    [InlineData("2026-01-02T03:04:05Zx")]
    public void TryParse_False_IfNot(string text) => Assert.False(Timestamp.TryParse(text, out _));

    [Fact]
    public void TryParse_AcceptsTheSameDatesAsDateTime()
    {
        const string Characters = "00112233456789-:T t+\0٣";
        string[] valid = ["2024-02-29T23:59:59", "0001-01-01T00:00:00", "2100-10-31T10:30:50", "2000-02-28T20:00:00"];
        var random = new Random(20);
        for (var i = 0; i < 20_000; i++)
        {
            var text = valid[i % valid.Length].ToCharArray();
            for (var changes = random.Next(1, 3); changes > 0; changes--)
            {
                text[random.Next(text.Length)] = Characters[random.Next(Characters.Length)];
            }

            var isDate = DateTime.TryParseExact(text, "yyyy-MM-dd'T'HH:mm:ss", CultureInfo.InvariantCulture, DateTimeStyles.None, out _);
            // .NET 11 accepts 24:00:00, which Go rejects.
            isDate &= text.AsSpan(11, 2) is not "24";
            var zoned = new string(text) + "Z";

            Assert.Equal((zoned, isDate ? zoned : null), (zoned, Timestamp.TryParse(zoned, out var time) ? time.ToString() : null));
        }
    }

    [Fact]
    public void Default_IsGoZeroTime()
    {
        Assert.True(default(Timestamp).IsZero);
        Assert.Equal("0001-01-01T00:00:00Z", default(Timestamp).ToString());
        Assert.True(Timestamp.TryParse("0001-01-01T01:00:00+01:00", out var zero) && zero.IsZero);
        Assert.False(Timestamp.FromUnixNanoseconds(0).IsZero);
    }

    [Theory]
    [InlineData(0, "1970-01-01T00:00:00Z")]
    [InlineData(-1, "1969-12-31T23:59:59.999999999Z")]
    [InlineData(1_767_323_045_123_456_789, "2026-01-02T03:04:05.123456789Z")]
    [InlineData(long.MinValue, "1677-09-21T00:12:43.145224192Z")]
    [InlineData(long.MaxValue, "2262-04-11T23:47:16.854775807Z")]
    public void FromUnixNanoseconds_SameBack_Always(long nanoseconds, string expected)
    {
        var time = Timestamp.FromUnixNanoseconds(nanoseconds);
        Assert.Equal(expected, time.ToString());
        Assert.Equal(nanoseconds, time.ToUnixNanoseconds());
    }

    [Fact]
    public void FromDateTimeOffset_KeepsZone_AndTicks()
    {
        var local = new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.FromHours(2)).AddTicks(1_234_567);
        var time = Timestamp.FromDateTimeOffset(local);
        Assert.Equal("2026-01-02T03:04:05.1234567+02:00", time.ToString());
        Assert.Equal(local, time.ToDateTimeOffset());
        Assert.Equal(local.Offset, time.ToDateTimeOffset().Offset);
        Assert.Equal(local.ToUnixTimeSeconds(), time.UnixSeconds);
    }

    [Theory]
    [InlineData(0L)]
    [InlineData(1L)]
    [InlineData(-1L)]
    [InlineData(499_999_999L)]
    [InlineData(500_000_000L)]
    [InlineData(-500_000_001L)]
    [InlineData(3_600_000_000_000L)]
    public void AddNanoseconds_Moves_Exactly(long nanoseconds)
    {
        var start = Timestamp.FromUnixNanoseconds(1_500_000_000);
        var moved = start.AddNanoseconds(nanoseconds);
        Assert.Equal(1_500_000_000 + nanoseconds, moved.ToUnixNanoseconds());
        Assert.InRange(moved.Nanosecond, 0, 999_999_999);
        Assert.Equal(Math.Sign(nanoseconds), moved.CompareTo(start));
    }

    [Theory]
    [InlineData("9999-12-31T23:59:59-12:00", "9999-12-31T23:59:59.9999999+00:00")]
    [InlineData("0001-01-01T00:00:00+12:00", "0001-01-01T00:00:00.0000000+00:00")]
    [InlineData("9999-12-31T23:59:59+00:00", "9999-12-31T23:59:59.0000000+00:00")]
    [InlineData("9999-12-31T12:00:00-12:00", "9999-12-31T23:59:59.9999999+00:00")]
    [InlineData("2026-01-02T03:04:05+01:00", "2026-01-02T03:04:05.0000000+01:00")]
    [InlineData("2026-01-02T03:04:05+14:00", "2026-01-02T03:04:05.0000000+14:00")]
    [InlineData("2026-01-02T03:04:05-20:00", "2026-01-02T23:04:05.0000000+00:00")]
    public void ToDateTimeOffset_StaysWithinItsRange(string text, string expected)
    {
        Assert.True(Timestamp.TryParse(text, out var time));
        Assert.Equal(expected, time.ToDateTimeOffset().ToString("O", System.Globalization.CultureInfo.InvariantCulture));
    }

    [Fact]
    public void WholeSecond_NoFraction_IfThereWasOne()
    {
        Assert.True(Timestamp.TryParse("2026-01-02T03:04:05.9+01:00", out var time));
        Assert.Equal("2026-01-02T03:04:05+01:00", time.WholeSecond().ToString());
        Assert.True(time > time.WholeSecond());
    }
}
