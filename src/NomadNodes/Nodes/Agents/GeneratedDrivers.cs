using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The drivers of a generated machine.</summary>
internal static class GeneratedDrivers
{
    // The current time would make each registration a change.
    private static readonly Timestamp UpdateTime = Timestamp.FromDateTimeOffset(new DateTimeOffset(2000, 1, 1, 0, 0, 0, TimeSpan.Zero));

    private static readonly DriverInfo Absent = new() { Attributes = CompactMap<string>.Empty, UpdateTime = UpdateTime };

    // Nomad: an agent lists each driver that it has looked for.
    private static readonly CompactMap<DriverInfo> All = CompactMap<DriverInfo>.Of(new()
    {
        ["docker"] = Healthy(new() { ["driver.docker"] = "true", ["driver.docker.version"] = "28.2.2" }),
        ["exec"] = Healthy(new() { ["driver.exec"] = "true" }),
        ["java"] = Absent,
        ["qemu"] = Absent,
        ["raw_exec"] = Healthy(new() { ["driver.raw_exec"] = "true" }),
    });

    /// <summary>Gets the drivers of a machine that has none of the usual ones.</summary>
    public static Dictionary<string, DriverInfo> NoneDetected() => All.Keys.ToDictionary(name => name, _ => Absent);

    /// <summary>Gets the drivers for a node with these given attributes. A driver that an attribute gives it is not undetected.</summary>
    public static CompactMap<DriverInfo> For(IReadOnlyDictionary<string, string>? attributes)
    {
        if (attributes is null)
        {
            return All;
        }

        var given = All.Keys.Where(name => !All[name].Detected && attributes.ContainsKey($"driver.{name}")).ToList();
        return given.Count == 0 ? All : CompactMap<DriverInfo>.Of(All.ExceptBy(given, driver => driver.Key).ToDictionary());
    }

    public static DriverInfo Healthy(Dictionary<string, string>? attributes = null) => new()
    {
        Attributes = attributes,
        Detected = true,
        Healthy = true,
        HealthDescription = DriverHealth.HealthyText,
        UpdateTime = UpdateTime,
    };
}
