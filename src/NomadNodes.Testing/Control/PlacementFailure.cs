using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Explains why the scheduler could not place all allocations of a job.</summary>
internal static class PlacementFailure
{
    /// <summary>Describes what is missing, or returns null if no evaluation of the job is blocked.</summary>
    /// <param name="link">The connection to the server.</param>
    /// <param name="pathOf">Gets the path of a part of the job, such as <c>/evaluations</c>.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public static async Task<string?> ExplainAsync(ServerLink link, Func<string, string> pathOf, CancellationToken cancellationToken)
    {
        var evaluations = await link.GetAsync<IReadOnlyList<Evaluation>>(pathOf("/evaluations"), cancellationToken);
        if (!evaluations.Any(one => one.Status == "blocked")
            || evaluations.Where(one => one.FailedTGAllocs is { Count: > 0 }).MaxBy(one => one.ModifyIndex) is not { } failed)
        {
            return null;
        }

        var job = await link.GetAsync<NomadJob>(pathOf(""), cancellationToken);
        var allocations = await link.GetAsync<IReadOnlyList<NomadAllocation>>(pathOf("/allocations"), cancellationToken);
        return string.Join(Environment.NewLine, failed.FailedTGAllocs!.Select(group => Describe(job, group.Key, group.Value, allocations)));
    }

    private static string Describe(NomadJob job, string group, Metric metric, IReadOnlyList<NomadAllocation> allocations)
    {
        var name = job.TaskGroups.Count == 1 ? job.ID : $"{job.ID}.{group}";
        var placed =
            allocations.Count(one => one.TaskGroup == group && one.DesiredStatus == "run" && one.ClientStatus is "pending" or "running");
        var count = job.TaskGroups.FirstOrDefault(one => one.Name == group)?.Count ?? 0;
        var nodes = metric.NodesEvaluated == 0
            ? $"no node is ready and eligible in the node pool {job.NodePool}"
            : $"{metric.NodesEvaluated} {(metric.NodesEvaluated == 1 ? "node" : "nodes")} evaluated";
        return $"{name}: {placed} of {count} placed; "
            + $"{nodes}{Reasons("exhausted", metric.DimensionExhausted)}{Reasons("filtered by", metric.ConstraintFiltered)}";
    }

    private static string Reasons(string what, IReadOnlyDictionary<string, long>? counts) =>
        counts is { Count: > 0 } ? $", {what}: {string.Join(", ", counts.Keys)}" : "";

    private sealed record Evaluation(string Status, ulong ModifyIndex, IReadOnlyDictionary<string, Metric>? FailedTGAllocs);

    private sealed record Metric(
        long NodesEvaluated, IReadOnlyDictionary<string, long>? DimensionExhausted, IReadOnlyDictionary<string, long>? ConstraintFiltered);
}
