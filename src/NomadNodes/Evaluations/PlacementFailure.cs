using NomadNodes.Model;

namespace NomadNodes.Evaluations;

/// <summary>Describes in one line why the scheduler found no node.</summary>
internal static class PlacementFailure
{
    /// <summary>Returns a text such as "3 nodes evaluated, excluded: missing drivers (2), exhausted: memory (1)".</summary>
    public static string Describe(AllocMetric metric)
    {
        if (metric.NodesEvaluated == 0)
        {
            return $"no eligible node in the node pool {metric.NodePool} and the job's datacenters";
        }

        List<string> parts = [$"{metric.NodesEvaluated} {(metric.NodesEvaluated == 1 ? "node" : "nodes")} evaluated"];
        Add("excluded", metric.ConstraintFiltered);
        Add("exhausted", metric.DimensionExhausted);
        return string.Join(", ", parts);

        void Add(string word, IReadOnlyDictionary<string, long>? reasons)
        {
            if (reasons is { Count: > 0 })
            {
                parts.Add(
                    $"{word}: {string.Join(", ", reasons.OrderByDescending(reason => reason.Value).ThenBy(reason => reason.Key, StringComparer.Ordinal).Select(reason => $"{reason.Key} ({reason.Value})"))}");
            }
        }
    }
}
