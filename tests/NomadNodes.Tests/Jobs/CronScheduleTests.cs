using System.Globalization;
using NomadNodes.Jobs;
using NomadNodes.Model;

namespace NomadNodes.Tests.Jobs;

public sealed class CronScheduleTests
{
    private const string Start = "2026-01-01T00:00:00Z";

    [Theory]
    [InlineData("*/15 * * * *", "2026-01-01T00:15:00Z")]
    [InlineData("5/20 * * * *", "2026-01-01T00:05:00Z")]
    [InlineData("0 6-20/7,22 * * *", "2026-01-01T06:00:00Z")]
    [InlineData("? * * * ?", "2026-01-01T00:01:00Z")]
    [InlineData("*/10 * * * * * *", "2026-01-01T00:00:10Z")]
    [InlineData("30 0 12 * * * * ignored", "2026-01-01T12:00:30Z")]
    [InlineData("0 0 1 1 * 2030", "2030-01-01T00:00:00Z")]
    [InlineData("0 0 1 1 * 2031-2040/5", "2031-01-01T00:00:00Z")]
    [InlineData("0 0 29 2 *", "2028-02-29T00:00:00Z")]
    [InlineData("0 0 * aug *", "2026-08-01T00:00:00Z")]
    [InlineData("0 0 * September *", "2026-09-01T00:00:00Z")]
    [InlineData("0 0 * * mon", "2026-01-05T00:00:00Z")]
    [InlineData("0 0 * * 7", "2026-01-04T00:00:00Z")]
    [InlineData("0 0 * * sat-sun", "2026-01-03T00:00:00Z")]
    [InlineData("0 0 * * 7-1", "2026-01-04T00:00:00Z")]
    [InlineData("0 0 13 * fri", "2026-01-02T00:00:00Z")]
    [InlineData("0 0 L * *", "2026-01-31T00:00:00Z")]
    [InlineData("0 0 LW * *", "2026-01-30T00:00:00Z")]
    [InlineData("0 0 10W * *", "2026-01-09T00:00:00Z")]
    [InlineData("0 0 4W * *", "2026-01-05T00:00:00Z")]
    [InlineData("0 0 1W 8 *", "2026-08-03T00:00:00Z")]
    [InlineData("0 0 * * 5L", "2026-01-30T00:00:00Z")]
    [InlineData("0 0 * * tue#2", "2026-01-13T00:00:00Z")]
    [InlineData("@hourly", "2026-01-01T01:00:00Z")]
    [InlineData("@daily", "2026-01-02T00:00:00Z")]
    [InlineData("@weekly", "2026-01-04T00:00:00Z")]
    [InlineData("@monthly", "2026-02-01T00:00:00Z")]
    [InlineData("@yearly", "2027-01-01T00:00:00Z")]
    [InlineData("0 0 30 2 *", null)]
    [InlineData("* * * * * 2025", null)]
    public void Next_IsTheFirstTimeAfterTheGivenOne(string spec, string? next) =>
        Assert.Equal(Read(next), CronSchedule.Next(new PeriodicConfig { Spec = spec }, Read(Start)!.Value));

    [Theory]
    [InlineData("Europe/Berlin", "30 9 * * *", "2026-07-01T08:00:00Z", "2026-07-02T07:30:00Z")]
    [InlineData("Europe/Berlin", "30 2 * * *", "2026-03-28T12:00:00Z", "2026-03-30T00:30:00Z")]
    [InlineData("Europe/Berlin", "30 2 * * *", "2026-10-24T12:00:00Z", "2026-10-25T00:30:00Z")]
    [InlineData("Europe/Berlin", "30 2 * * *", "2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z")]
    [InlineData("America/Sao_Paulo", "30 1 4 11 *", "2018-11-03T12:00:00Z", "2018-11-04T03:30:00Z")]
    [InlineData("America/Sao_Paulo", "30 0 * * *", "2018-11-03T12:00:00Z", "2018-11-05T02:30:00Z")]
    [InlineData("Mars/Olympus", "* * * * *", Start, null)]
    public void Next_FollowsTheClocksOfTheTimeZone(string zone, string spec, string after, string? next) =>
        Assert.Equal(Read(next), CronSchedule.Next(new PeriodicConfig { Specs = [spec], TimeZone = zone }, Read(after)!.Value));

    [Fact]
    public void Next_IsTheEarliestOfSeveralExpressions() =>
        Assert.Equal(
            Read("2026-01-01T04:00:00Z"),
            CronSchedule.Next(new PeriodicConfig { Specs = ["0 5 * * *", "nonsense", "0 4 * * *"] }, Read(Start)!.Value));

    [Theory]
    [InlineData("", "missing field(s)")]
    [InlineData("* * * *", "missing field(s)")]
    [InlineData("61 * * * *", "syntax error in minute field: '61'")]
    [InlineData("1,60-61,x * * * *", "syntax error in minute field: '60-61'")]
    [InlineData("* 24 * * *", "syntax error in hour field: '24'")]
    [InlineData("* * 0 * *", "syntax error in day-of-month field: '0'")]
    [InlineData("* * 32W * *", "syntax error in day-of-month field: '32W'")]
    [InlineData("* * * Foo *", "syntax error in month field: 'Foo'")]
    [InlineData("* * * * 8", "syntax error in day-of-week field: '8'")]
    [InlineData("* * * * 5#6", "syntax error in day-of-week field: '5#6'")]
    [InlineData("* * * * * 1969", "syntax error in year field: '1969'")]
    [InlineData("x * * * * * *", "syntax error in second field: 'x'")]
    [InlineData("*/0 * * * *", "invalid interval */0")]
    [InlineData("*/60 * * * *", "invalid interval */60")]
    [InlineData("*/ * * * *", "syntax error in minute field: '*/'")]
    [InlineData(", * * * *", "minute field: missing directive")]
    public void TryParse_SaysWhatIsWrong(string spec, string error)
    {
        Assert.False(CronSchedule.TryParse(spec, out _, out var found));
        Assert.Equal(error, found);
    }

    private static DateTimeOffset? Read(string? time) => time is null ? null : DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
