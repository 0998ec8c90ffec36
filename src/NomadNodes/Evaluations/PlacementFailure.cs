using NomadNodes.Model;

namespace NomadNodes.Evaluations;

/// <summary>Describes in one line why the scheduler found no node.</summary>
internal static class PlacementFailure
{
    /// <summary>Returns a text such as "3 nodes evaluated, exhausted: memory (1), excluded: missing drivers (2)".</summary>
    public static string Describe(AllocMetric metric) => metric.NodesEvaluated == 0
        ? Reasons(metric)
        : $"{metric.NodesEvaluated} {(metric.NodesEvaluated == 1 ? "node" : "nodes")} evaluated, {Reasons(metric)}";

    /// <summary>Returns the text without the number of nodes.</summary>
    public static string Reasons(AllocMetric metric)
    {
        string?[] parts = [Part("exhausted", metric.DimensionExhausted), Part("excluded", metric.ConstraintFiltered)];
        return metric.NodesEvaluated == 0 ? $"no eligible node in the node pool {metric.NodePool} and the job's datacenters"
            : parts is [null, null] ? "none fits"
            : string.Join(", ", parts.OfType<string>());
    }

    private static string? Part(string word, IReadOnlyDictionary<string, long>? reasons) => reasons is not { Count: > 0 }
        ? null
        : $"{word}: " + string.Join(
            ", ",
            reasons
                .OrderByDescending(reason => reason.Value)
                .ThenBy(reason => reason.Key, StringComparer.Ordinal)
                .Select(reason => $"{reason.Key} ({reason.Value})"));
}
