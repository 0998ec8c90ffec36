using NomadNodes.Model;

namespace NomadNodes.Scheduling;

internal static class Drivers
{
    internal const string MissingText = "missing drivers";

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

    /// <summary>
    /// Nomad: the health that the client reports for the driver is used. The attribute is used only without such a report.
    /// </summary>
    private static bool Has(Node node, string driver)
    {
        if (node.Drivers?.GetValueOrDefault(driver) is { } info)
        {
            return info is { Detected: true, Healthy: true };
        }

        return GoBool.IsTrue(node.Attributes?.GetValueOrDefault("driver." + driver));
    }
}
