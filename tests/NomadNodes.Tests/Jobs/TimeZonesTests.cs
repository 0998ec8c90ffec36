using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

public sealed class TimeZonesTests
{
    [Theory]
    [InlineData("")]
    [InlineData("UTC")]
    [InlineData("Local")]
    [InlineData("Etc/UTC")]
    [InlineData("Asia/Kolkata")]
    public void ValidName_HasLaunches(string name)
    {
        var start = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

        Assert.True(TimeZones.IsValid(name));
        Assert.Equal(start.AddMinutes(1), CronSchedule.Next(new PeriodicConfig { Spec = "* * * * *", TimeZone = name }, start));
    }

    [Fact]
    public void Local_IsTheTimeZoneOfTheMachine() => Assert.Same(TimeZoneInfo.Local, TimeZones.Find("Local"));

    [Theory]
    [InlineData("local")]
    [InlineData("W. Europe Standard Time")]
    [InlineData("Europe/Nowhere")]
    public void OtherName_IsNotValid(string name) => Assert.False(TimeZones.IsValid(name));

    [SystemFact(Needs.CaseSensitiveTimeZones)]
    public void LetterCase_Matters_AlsoAfterTheNameWasFound()
    {
        Assert.True(TimeZones.IsValid("Europe/Berlin"));

        Assert.False(TimeZones.IsValid("europe/berlin"));
        Assert.False(TimeZones.IsValid("utc"));
    }

    [Theory]
    [InlineData("Europe/Berlin", "W. Europe Standard Time")]
    [InlineData("Europe/Kyiv", "FLE Standard Time")]
    [InlineData("Europe/Nowhere", null)]
    public void NameOnWindows_IsFoundWithoutIcu(string name, string? expected) => Assert.Equal(expected, TimeZones.WindowsIdOf(name));

    [Fact]
    public void ContainerImage_HasTimeZones() =>
        Assert.EndsWith(
            "-chiseled-extra",
            File.ReadLines(Repository.PathOf("Dockerfile")).Last(line => line.StartsWith("FROM ", StringComparison.Ordinal)),
            StringComparison.Ordinal);
}
