using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Settings;

public sealed class ClockTimeTests
{
    [Theory]
    [InlineData("2026-03-04T10:00:00.5Z")]
    [InlineData("2026-03-04 10:00:00.5Z")]
    [InlineData("2026-03-04 10:00:00.500000+00:00")]
    [InlineData("2026-03-04 11:00:00.500000000+01:00")]
    [InlineData("2026-03-04T10:00:00.5+0000")]
    [InlineData("2026-03-04 04:30:00.5-0530")]
    public async Task CommonForm_SetsTheClock_EverywhereAlike(string text)
    {
        var expected = new DateTimeOffset(2026, 3, 4, 10, 0, 0, 500, TimeSpan.Zero);
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new("Clock:Start", text)]).Build();
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

        var moved = await server.SendOkAsync("PUT", "/_emulator/clock", $$"""{"Now": "{{text}}"}""");

        Assert.Equal("2026-03-04T10:00:00.5+00:00", moved.GetProperty("Now").GetString());
        Assert.Equal(expected, SettingsBinder.Bind(configuration).Settings.Clock.Start);
    }

    [Fact]
    public void OffsetWithoutAColon_NeedsNoFraction() =>
        Assert.Equal(new DateTimeOffset(2026, 3, 4, 9, 0, 0, TimeSpan.Zero), ClockTime.Parse("2026-03-04T10:00:00+0100"));

    [Theory]
    [InlineData("")]
    [InlineData("2026-03-04")]
    [InlineData("2026-03-04 10:00:00")]
    [InlineData("03/04/2026 10:00:00+0000")]
    [InlineData("2026-02-30T10:00:00+0000")]
    [InlineData("0001-01-01T00:00:00+0100")]
    public void AmbiguousOrImpossibleTime_IsRejected(string text) => Assert.Null(ClockTime.Parse(text));
}
