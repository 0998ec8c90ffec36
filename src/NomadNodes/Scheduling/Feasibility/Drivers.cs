using NomadNodes.Model;

namespace NomadNodes.Scheduling;

internal static class Drivers
{
    private const string MissingText = "missing drivers";
    private const string AttributePrefix = "driver.";

    internal static string? Missing(HashSet<string> drivers, Node node)
    {
        foreach (var driver in drivers)
        {
            if (!Has(node, driver))
            {
                return MissingText;
            }
        }

        return null;
    }

    /// <summary>Gets whether an attempt has rejected a node for its drivers.</summary>
    internal static bool WereMissing(AllocMetric? attempt) => attempt?.ConstraintFiltered?.ContainsKey(MissingText) is true;

    /// <summary>Gets the names of all drivers that tasks can use on a node.</summary>
    internal static IEnumerable<string> On(Node node) => (node.Attributes?.Keys ?? [])
        .Where(key => key.StartsWith(AttributePrefix, StringComparison.Ordinal))
        .Select(key => key[AttributePrefix.Length..])
        .Concat(node.Drivers?.Keys ?? [])
        .Where(driver => Has(node, driver));

    /// <summary>
    /// Nomad: the health that the client reports for the driver is used. The attribute is used only without such a report.
    /// </summary>
    private static bool Has(Node node, string driver)
    {
        if (node.Drivers?.GetValueOrDefault(driver) is { } info)
        {
            return info is { Detected: true, Healthy: true };
        }

        return GoBool.IsTrue(node.Attributes?.GetValueOrDefault(AttributePrefix + driver));
    }
}
