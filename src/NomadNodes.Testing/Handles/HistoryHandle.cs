using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>
/// Checks what has happened over time. The server follows every write, so no moment is missed. A failed check shows the part of the history
/// that broke the rule.
/// </summary>
public sealed class HistoryHandle
{
    private const string Path = "/_emulator/history";
    private const int MaxListed = 20;

    private static readonly string[] NodeChanges =
    [
        "registered", "removed", "drain-started", "drain-updated", "drain-completed", "drain-canceled", "eligible", "ineligible",
        "initializing", "ready", "down", "disconnected", "updated",
    ];

    private readonly ServerLink _link;

    internal HistoryHandle(ServerLink link) => _link = link;

    /// <summary>Gets what has happened since the start, the last reset or <see cref="ClearAsync"/>.</summary>
    public Task<NomadHistory> GetAsync(CancellationToken cancellationToken = default) =>
        _link.GetAsync<NomadHistory>(Path, cancellationToken);

    /// <summary>Begins the history again with the present state, for example after the test has arranged the cluster.</summary>
    public Task ClearAsync(CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, Path, null, cancellationToken);

    /// <summary>Checks that at most a number of nodes drained at a time.</summary>
    /// <param name="count">The highest number that is allowed.</param>
    /// <param name="pool">Counts only the nodes of this node pool. With <c>*</c>, the limit applies to each pool.</param>
    /// <param name="datacenter">Counts only the nodes of this datacenter. With <c>*</c>, the limit applies to each datacenter.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">More nodes drained at once, or no node is in the pool or datacenter.</exception>
    public async Task ShouldHaveDrainedAtMostAsync(
        int count, string? pool = null, string? datacenter = null, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        if (pool is not null && datacenter is not null)
        {
            throw new ArgumentException("Set either the pool or the datacenter.", nameof(datacenter));
        }

        static bool Selects(string? wanted, string? place) => wanted == "*" ? place is not null : wanted == place;
        var peaks = (await GetAsync(cancellationToken)).Peaks
            .Where(peak => Selects(pool, peak.NodePool) && Selects(datacenter, peak.Datacenter))
            .ToList();
        if (peaks.Find(peak => peak.Count > count) is { } broken)
        {
            var place = (broken.NodePool ?? broken.Datacenter) is { } name ? $" in {name}" : "";
            throw Failure(
                $"Expected at most {count} node(s){place} to drain at a time, but {broken.Count} drained at once at index {broken.Index}:",
                broken.Drains);
        }

        // With a misspelled name, the check would pass whatever has happened.
        if (peaks.Count == 0
            && (pool ?? datacenter) is { } wanted and not "*"
            && !(await new NodesHandle(_link).ListAsync(cancellationToken: cancellationToken))
                .Any(node => (pool is null ? node.Datacenter : node.NodePool) == wanted))
        {
            throw new NomadAssertionException($"No node is in the {(pool is null ? "datacenter" : "node pool")} '{wanted}'.");
        }
    }

    /// <summary>Checks that a job never ran fewer than a number of allocations, from when it first ran complete.</summary>
    /// <param name="job">The ID of the job.</param>
    /// <param name="count">The lowest number that is allowed in each group.</param>
    /// <param name="group">The name of one task group, or null for all groups.</param>
    /// <param name="namespace">The namespace of the job.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">Fewer allocations ran, or the job has never run complete.</exception>
    public async Task ShouldHaveRunAtLeastAsync(
        string job, int count, string? group = null, string @namespace = "default", CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(job);
        var all = (await GetAsync(cancellationToken)).Groups;
        var groups = all
            .Where(one => one.Namespace == @namespace && one.JobID == job && (group ?? one.TaskGroup) == one.TaskGroup)
            .ToList();
        if (groups.Count == 0)
        {
            throw Failure(
                $"The history has no job '{job}'{(group is null ? "" : $" with a group '{group}'")} in the namespace {@namespace}. It has:",
                all.Select(one => $"{one.Namespace}/{one.JobID}.{one.TaskGroup}"));
        }

        // Lowest does not follow a group that a restore has put back to its start, until it is complete again.
        if (groups.Find(one => !(one.Lowest >= count) || (one.Count > 0 && one.Running < count)) is not { } broken)
        {
            return;
        }

        var expected = $"Expected {job}.{broken.TaskGroup} never to run fewer than {count} allocation(s), but ";
        var incomplete = broken.Lowest is null ? "it has never run complete" : "it has not run complete since the restore";
        throw broken.LowestAt is not { } lowest || broken.Lowest >= count
            ? new NomadAssertionException($"{expected}{incomplete}: {broken.Running} of {broken.Count} run.")
            : Failure(
                $"{expected}{broken.Lowest} ran at index {lowest.Index}, {lowest.Time:HH:mm:ss.fff}"
                    + $"{(lowest.Node.Length == 0 ? "" : $", when one stopped on {lowest.Node}")}. These drains were open:",
                lowest.Drains);
    }

    /// <summary>Checks that nodes were removed, and that their last drain was complete before.</summary>
    /// <param name="id">The ID of one node, or null for all nodes that were removed.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">
    /// A node was removed too early, none was removed, or the history has dropped changes that could change the result.
    /// </exception>
    public async Task ShouldHaveDrainedBeforeRemovalAsync(string? id = null, CancellationToken cancellationToken = default)
    {
        var history = await GetAsync(cancellationToken);
        var removed = ChangesOfNodes(history, id).Where(node => node.Any(change => change.Change == "removed")).ToList();
        var early = removed.Find(node => node.Any(change => change is { Change: "removed", Drained: not true }));
        if (early is null && (id is null || removed.Count == 0))
        {
            ThrowIfIncomplete(history);
        }

        if (removed.Count == 0)
        {
            throw new NomadAssertionException($"Expected {id ?? "a node"} to be drained and removed, but it was not removed.");
        }

        if (early is not null)
        {
            throw Failure($"The node {early.First().Name} was removed before a drain of it was complete:", early.TakeLast(MaxListed));
        }
    }

    /// <summary>Checks that a node had some changes in an order, each in a later write. Other changes can come in between.</summary>
    /// <param name="id">The ID of the node.</param>
    /// <param name="changes">Values of <see cref="HistoryChange.Change"/>, such as <c>["drain-completed", "eligible"]</c>.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">A change is missing or came too early.</exception>
    public async Task ShouldHaveInOrderAsync(string id, IReadOnlyList<string> changes, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(id);
        ArgumentNullException.ThrowIfNull(changes);
        if (changes.Count == 0 || changes.Except(NodeChanges).Any())
        {
            throw new ArgumentException($"Use one or more of {string.Join(", ", NodeChanges)}.", nameof(changes));
        }

        var history = await GetAsync(cancellationToken);
        var own = ChangesOfNodes(history, id).SelectMany(node => node).ToList();
        var (found, lastIndex) = (0, (ulong?)null);
        foreach (var change in own)
        {
            if (found < changes.Count && change.Change == changes[found] && change.Index != lastIndex)
            {
                (found, lastIndex) = (found + 1, change.Index);
            }
        }

        if (found < changes.Count)
        {
            ThrowIfIncomplete(history);
            throw Failure(
                $"Expected the changes {string.Join(", ", changes)} of the node {id}, but there is no {changes[found]}"
                    + $"{(found == 0 ? "" : $" after {changes[found - 1]}")}:",
                own.TakeLast(MaxListed));
        }
    }

    private static IEnumerable<IGrouping<string, HistoryChange>> ChangesOfNodes(NomadHistory history, string? id) => history.Changes
        .Where(change => change.Kind == "node" && (id is null || change.ID.Equals(id, StringComparison.OrdinalIgnoreCase)))
        .GroupBy(change => change.ID);

    private static void ThrowIfIncomplete(NomadHistory history)
    {
        if (history.Dropped > 0)
        {
            throw new NomadAssertionException(
                $"The result is not known, because the history has dropped {history.Dropped} change(s). "
                + "Raise History:Capacity, or clear the history after the test has arranged the cluster.");
        }
    }

    private static NomadAssertionException Failure(string result, IEnumerable<object> lines) =>
        new(result + string.Concat(lines.Take(MaxListed).DefaultIfEmpty("none").Select(line => $"{Environment.NewLine}  {line}")));
}
