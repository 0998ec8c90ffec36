namespace NomadNodes.Model;

/// <summary>
/// A time in nanoseconds with its UTC offset. The default value is Go's zero time, 0001-01-01T00:00:00Z, which is null in JSON.
/// </summary>
internal readonly record struct Timestamp : IComparable<Timestamp>
{
    private const long SecondsToUnixEpoch = 62_135_596_800;
    private const int LargestOffsetMinutes = 14 * 60;
    private const int NanosecondsPerSecond = 1_000_000_000;

    private readonly long _seconds;

    private Timestamp(long secondsSinceYearOne, int nanosecond, short offsetMinutes)
    {
        _seconds = secondsSinceYearOne;
        Nanosecond = nanosecond;
        OffsetMinutes = offsetMinutes;
    }

    public long UnixSeconds => _seconds - SecondsToUnixEpoch;

    /// <summary>Gets the nanoseconds within the second, from 0 to 999,999,999.</summary>
    public int Nanosecond { get; }

    /// <summary>Gets the UTC offset in minutes, which affects only the text form.</summary>
    public short OffsetMinutes { get; }

    /// <summary>Gets whether the value is Go's zero time, with any offset.</summary>
    public bool IsZero => _seconds == 0 && Nanosecond == 0;

    public static bool operator <(Timestamp left, Timestamp right) => left.CompareTo(right) < 0;

    public static bool operator >(Timestamp left, Timestamp right) => left.CompareTo(right) > 0;

    public static bool operator <=(Timestamp left, Timestamp right) => left.CompareTo(right) <= 0;

    public static bool operator >=(Timestamp left, Timestamp right) => left.CompareTo(right) >= 0;

    public static Timestamp FromUnixSeconds(long seconds, int nanosecond = 0, short offsetMinutes = 0)
        => new(seconds + SecondsToUnixEpoch, nanosecond, offsetMinutes);

    /// <summary>Creates a time in UTC.</summary>
    public static Timestamp FromUnixNanoseconds(long nanoseconds)
    {
        var (seconds, rest) = Math.DivRem(nanoseconds, NanosecondsPerSecond);
        return rest < 0 ? FromUnixSeconds(seconds - 1, (int)rest + NanosecondsPerSecond) : FromUnixSeconds(seconds, (int)rest);
    }

    public static Timestamp FromDateTimeOffset(DateTimeOffset time)
    {
        var (seconds, ticks) = Math.DivRem(time.UtcTicks, TimeSpan.TicksPerSecond);
        return new(seconds, (int)ticks * 100, (short)time.TotalOffsetMinutes);
    }

    /// <summary>
    /// Parses a time in the form of RFC 3339 like Go. It can have any number of fractional digits, but only nine are used.
    /// </summary>
    public static bool TryParse(ReadOnlySpan<char> text, out Timestamp time) => TimestampText.TryParse(text, out time);

    /// <summary>Gets the Unix time in nanoseconds. As with Go's UnixNano, the result overflows outside the years 1678 to 2262.</summary>
    public long ToUnixNanoseconds() => unchecked(UnixSeconds * NanosecondsPerSecond + Nanosecond);

    /// <summary>
    /// Converts the value with a precision of 100 ns and its own offset. A value that <see cref="DateTimeOffset"/> cannot represent becomes
    /// its first or last one. An offset of more than 14 hours becomes UTC.
    /// </summary>
    public DateTimeOffset ToDateTimeOffset()
    {
        var last = DateTimeOffset.MaxValue.Ticks;
        // A second outside the range is enough to see on which side the time is.
        var seconds = Math.Clamp(_seconds, -1, (last / TimeSpan.TicksPerSecond) + 1);
        var ticks = (seconds * TimeSpan.TicksPerSecond) + (Nanosecond / 100);
        if (ticks < 0)
        {
            return DateTimeOffset.MinValue;
        }

        if (ticks > last)
        {
            return DateTimeOffset.MaxValue;
        }

        var offset = TimeSpan.FromMinutes(Math.Abs((int)OffsetMinutes) <= LargestOffsetMinutes ? OffsetMinutes : 0);
        var shown = ticks + offset.Ticks;
        // Near the ends, the time may fit while its text with the offset does not.
        return new DateTimeOffset(ticks, TimeSpan.Zero).ToOffset(shown >= 0 && shown <= last ? offset : TimeSpan.Zero);
    }

    public Timestamp AddNanoseconds(long nanoseconds)
    {
        var (seconds, rest) = Math.DivRem(nanoseconds, NanosecondsPerSecond);
        var nanosecond = Nanosecond + (int)rest;
        if (nanosecond < 0)
        {
            return new(_seconds + seconds - 1, nanosecond + NanosecondsPerSecond, OffsetMinutes);
        }

        return nanosecond < NanosecondsPerSecond
            ? new(_seconds + seconds, nanosecond, OffsetMinutes)
            : new(_seconds + seconds + 1, nanosecond - NanosecondsPerSecond, OffsetMinutes);
    }

    /// <summary>Returns the value without its fraction of a second.</summary>
    public Timestamp WholeSecond() => new(_seconds, 0, OffsetMinutes);

    public int CompareTo(Timestamp other)
        => _seconds != other._seconds ? _seconds.CompareTo(other._seconds) : Nanosecond.CompareTo(other.Nanosecond);

    /// <summary>Formats the time like RFC 3339 with up to nine fractional digits.</summary>
    public override string ToString()
    {
        Span<byte> text = stackalloc byte[TimestampText.MaxLength];
        return System.Text.Encoding.ASCII.GetString(text[..TimestampText.Format(this, text)]);
    }
}
