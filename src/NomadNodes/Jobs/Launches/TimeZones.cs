using TimeZoneConverter;

namespace NomadNodes.Jobs;

/// <summary>Finds the time zones of periodic jobs. Nomad: their names are those of the IANA database, and <c>Local</c>.</summary>
internal static class TimeZones
{
    private const string Local = "Local";

    /// <summary>Gets whether a job can be registered with the name.</summary>
    public static bool IsValid(string name)
    {
        if (name is "" or "UTC" or Local)
        {
            return true;
        }

        // .NET also finds the names of Windows. On Linux, it ignores the letter case of a name that it has found before.
        return TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone)
            ? zone.HasIanaId && (zone.Id == name || !OperatingSystem.IsLinux())
            : Find(name) is not null;
    }

    /// <summary>Returns the time zone, or null if the machine does not know it.</summary>
    public static TimeZoneInfo? Find(string name) => name switch
    {
        "" => TimeZoneInfo.Utc,
        Local => TimeZoneInfo.Local,
        _ => FindById(name) ?? (OperatingSystem.IsWindows() && WindowsIdOf(name) is { } id ? FindById(id) : null),
    };

    /// <summary>
    /// Returns the name that Windows has for a time zone, or null. .NET needs ICU for this, which a process with InvariantGlobalization
    /// does not load. The program has that setting so that it starts on Linux without ICU.
    /// </summary>
    internal static string? WindowsIdOf(string name) => TZConvert.TryIanaToWindows(name, out var id) ? id : null;

    private static TimeZoneInfo? FindById(string id) => TimeZoneInfo.TryFindSystemTimeZoneById(id, out var zone) ? zone : null;
}
