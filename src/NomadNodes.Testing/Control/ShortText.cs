using System.Collections;
using System.Globalization;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Describes objects in one short line, for exceptions and the output of test frameworks.</summary>
internal static class ShortText
{
    private const int MaxElements = 10;
    private const int IdLength = 8;

    /// <summary>Describes an object or a list.</summary>
    public static string Of(object? value)
    {
        if (value is not IEnumerable list || value is string)
        {
            return value?.ToString() ?? "not found";
        }

        var elements = list.Cast<object>().ToList();
        var shown = string.Join("; ", elements.Take(MaxElements));
        return elements.Count switch
        {
            0 => "none",
            > MaxElements => $"{shown}; and {elements.Count - MaxElements} more",
            _ => shown,
        };
    }

    public static string OfSeconds(double seconds) => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.###} s");

    public static string OfNode(string id, string name, string status, string eligibility, bool drain, NomadLastDrain? lastDrain) =>
        $"{name} ({Start(id)}): "
        + $"{status}, {eligibility}{(drain ? ", draining" : lastDrain is null ? "" : $", last drain {lastDrain.Status}")}";

    public static string OfAllocation(NomadAllocation allocation)
    {
        var desired = allocation.DesiredStatus == "run" ? "" : $", should {allocation.DesiredStatus}";
        var health = allocation.DeploymentStatus?.Healthy switch { true => ", healthy", false => ", unhealthy", null => "" };
        return $"{allocation.Name} ({Start(allocation.ID)}) on {allocation.NodeName}: {allocation.ClientStatus}{desired}{health}";
    }

    private static string Start(string id) => id.Length > IdLength ? id[..IdLength] : id;
}
