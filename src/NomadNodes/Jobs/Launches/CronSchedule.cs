using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// A cron expression. Nomad: it has five fields (minute, hour, day of the month, month, day of the week). A sixth field is the year. With
/// seven fields, the first one is the seconds. Further fields are ignored.
/// </summary>
internal sealed class CronSchedule
{
    private const int LastYear = 2099;

    private static readonly Dictionary<string, string> Names = new(StringComparer.Ordinal)
    {
        ["@yearly"] = "0 0 0 1 1 * *",
        ["@annually"] = "0 0 0 1 1 * *",
        ["@monthly"] = "0 0 0 1 * * *",
        ["@weekly"] = "0 0 0 * * 0 *",
        ["@daily"] = "0 0 0 * * * *",
        ["@hourly"] = "0 0 * * * * *",
    };

    private readonly CronField _seconds;
    private readonly CronField _minutes;
    private readonly CronField _hours;
    private readonly CronField _days;
    private readonly CronField _months;
    private readonly CronField _weekdays;
    private readonly CronField _years;

    private CronSchedule(string[] fields)
    {
        _seconds = new CronField("second", 0, 59, fields[0]);
        _minutes = new CronField("minute", 0, 59, fields[1]);
        _hours = new CronField("hour", 0, 23, fields[2]);
        _days = new CronField("day-of-month", 1, 31, fields[3]);
        _months = new CronField("month", 1, 12, fields[4]);
        _weekdays = new CronField("day-of-week", 0, 6, fields[5]);
        _years = new CronField("year", 1970, LastYear, fields[6]);
    }

    /// <summary>
    /// Gets the next time after <paramref name="after"/> at which one of the job's expressions is due. Returns null if there is none or if
    /// no expression is valid.
    /// </summary>
    public static DateTimeOffset? Next(PeriodicConfig periodic, DateTimeOffset after)
    {
        if (TimeZones.Find(periodic.TimeZone) is not { } zone)
        {
            return null;
        }

        IEnumerable<string> specs = periodic.Spec.Length > 0 ? [periodic.Spec] : periodic.Specs ?? [];
        return specs.Select(spec => TryParse(spec, out var schedule, out _) ? schedule.Next(after, zone) : null).Min();
    }

    /// <summary>Parses an expression.</summary>
    /// <param name="spec">The expression.</param>
    /// <param name="schedule">The schedule if the expression is valid.</param>
    /// <param name="error">Nomad's text for the first error.</param>
    public static bool TryParse(string spec, [NotNullWhen(true)] out CronSchedule? schedule, [NotNullWhen(false)] out string? error)
    {
        foreach (var (name, meaning) in Names)
        {
            spec = spec.Replace(name, meaning, StringComparison.Ordinal);
        }

        schedule = null;
        var fields = spec.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        if (fields.Length < 5)
        {
            error = "missing field(s)";
            return false;
        }

        schedule = new CronSchedule(fields.Length switch
        {
            5 => ["0", .. fields, "*"],
            6 => ["0", .. fields],
            _ => fields,
        });
        CronField[] inOrder =
            [schedule._seconds, schedule._minutes, schedule._hours, schedule._days, schedule._months, schedule._weekdays, schedule._years];
        error = inOrder.Select(field => field.Error).FirstOrDefault(error => error is not null);
        return error is null;
    }

    /// <summary>
    /// Gets the next time at which the clocks of the time zone show a time of the schedule. If clocks go forward, a skipped time is not
    /// used. If they go back, a time that occurs twice is used twice.
    /// </summary>
    public DateTimeOffset? Next(DateTimeOffset after, TimeZoneInfo zone)
    {
        var time = new DateTimeOffset(after.UtcTicks - (after.UtcTicks % TimeSpan.TicksPerSecond), TimeSpan.Zero).AddSeconds(1);
        while (true)
        {
            var local = TimeZoneInfo.ConvertTime(time, zone);
            if (local.Year > LastYear)
            {
                return null;
            }

            if (!_years.Has(local.Year) || !_months.Has(local.Month) || !HasDay(local))
            {
                time = NextMidnight(local, zone);
            }
            else if (!_hours.Has(local.Hour))
            {
                time = time.AddSeconds(3600 - (local.Minute * 60) - local.Second);
            }
            else if (!_minutes.Has(local.Minute))
            {
                time = time.AddSeconds(60 - local.Second);
            }
            else if (!_seconds.Has(local.Second))
            {
                time = time.AddSeconds(1);
            }
            else
            {
                return time;
            }
        }
    }

    // A day can have more or less than 24 hours.
    private static DateTimeOffset NextMidnight(DateTimeOffset local, TimeZoneInfo zone)
    {
        var next = TimeZoneInfo.ConvertTime(local + (TimeSpan.FromDays(1) - local.TimeOfDay), zone);
        var midnight = TimeZoneInfo.ConvertTime(next - next.TimeOfDay, zone);
        return (midnight.Date > local.Date ? midnight : next).ToUniversalTime();
    }

    // As in every cron, if both day fields are restricted, a day that matches one of them is enough.
    private bool HasDay(DateTimeOffset local)
    {
        var length = DateTime.DaysInMonth(local.Year, local.Month);
        return (_days.IsWildcard && _weekdays.IsWildcard)
            || (!_days.IsWildcard && (_days.Has(local.Day) || _days.Special.Any(special => DayOf(special, local, length) == local.Day)))
            || (!_weekdays.IsWildcard
                && (_weekdays.Has((int)local.DayOfWeek) || _weekdays.Special.Any(special => IsWeekday(special, local, length))));
    }

    // l is the last day, lw the last working day, and 15w the working day that is nearest to the 15th in the same month.
    private static int DayOf(string special, DateTimeOffset local, int length)
    {
        var day = special.StartsWith('l') ? length : int.Parse(special.AsSpan(0, special.Length - 1), CultureInfo.InvariantCulture);
        if (day > length || special == "l")
        {
            return day;
        }

        return new DateTime(local.Year, local.Month, day, 0, 0, 0, DateTimeKind.Unspecified).DayOfWeek switch
        {
            DayOfWeek.Saturday => day > 1 ? day - 1 : day + 2,
            DayOfWeek.Sunday => day < length ? day + 1 : day - 2,
            _ => day,
        };
    }

    // 5l is the last Friday, and 5#2 the second one.
    private static bool IsWeekday(string special, DateTimeOffset local, int length) =>
        special[0] - '0' == (int)local.DayOfWeek && (special[1] == 'l' ? local.Day > length - 7 : (local.Day - 1) / 7 == special[2] - '1');
}
