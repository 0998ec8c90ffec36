using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The drivers of a generated machine.</summary>
internal static class GeneratedDrivers
{
    // The current time would make each registration a change.
    private static readonly Timestamp UpdateTime = Timestamp.FromDateTimeOffset(new DateTimeOffset(2000, 1, 1, 0, 0, 0, TimeSpan.Zero));

    private static readonly DriverInfo Absent = new() { Attributes = CompactMap<string>.Empty, UpdateTime = UpdateTime };

    /// <summary>Gets the drivers that the machine lacks. Nomad: an agent lists each driver that it has looked for.</summary>
    public static CompactMap<DriverInfo> Undetected { get; } = CompactMap<DriverInfo>.Of(new() { ["java"] = Absent, ["qemu"] = Absent });

    private static CompactMap<DriverInfo> All { get; } = CompactMap<DriverInfo>.Of(new(Undetected)
    {
        ["docker"] = Healthy(new() { ["driver.docker"] = "true", ["driver.docker.version"] = "28.2.2" }),
        ["exec"] = Healthy(new() { ["driver.exec"] = "true" }),
        ["raw_exec"] = Healthy(new() { ["driver.raw_exec"] = "true" }),
    });

    /// <summary>Gets the drivers for a node with these given attributes. A driver that an attribute gives it is not undetected.</summary>
    public static CompactMap<DriverInfo> For(IReadOnlyDictionary<string, string>? attributes)
    {
        if (attributes is null)
        {
            return All;
        }

        var given = Undetected.Keys.Where(name => attributes.ContainsKey($"driver.{name}")).ToList();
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
