namespace NomadNodes.Model;

/// <summary>
/// Writes the drivers of a node, which are a large part of its list element. Many nodes have the same immutable map, so the JSON of a
/// map that comes twice in a row is kept.
/// </summary>
internal static class DriversJson
{
    [ThreadStatic]
    private static object? _lastDrivers;

    [ThreadStatic]
    private static byte[]? _lastJson;

    /// <summary>Writes the member. The generated writers prefer this overload to the one for all maps.</summary>
    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, DriverInfo>? drivers)
    {
        if (drivers is null || !ReferenceEquals(drivers, _lastDrivers) || w.Version is not ApiVersion.Default)
        {
            (_lastDrivers, _lastJson) = (drivers, null);
            w.Map<DriverInfo>(name, drivers);
            return;
        }

        w.Name(name);
        w.Raw(_lastJson ??= WireBytes.Of(drivers, static (w, drivers) => w.Entries(drivers, static (w, driver) => w.Value(driver))));
    }
}
