using NomadNodes.Emulator.Binding;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The rules for a run. Each returns the lines that explain a failure, or null if the rule holds.</summary>
internal static class HistoryRules
{
    private const int MaxListed = 20;

    public static IReadOnlyList<string>? DrainedAtMost(HistoryView history, Snapshot state, NodeLimit limit) =>
        AtMost(history.Peaks, state, limit, "to drain", "drained");

    public static IReadOnlyList<string>? UnavailableAtMost(HistoryView history, Snapshot state, NodeLimit limit) =>
        AtMost(history.UnavailablePeaks, state, limit, "to be unavailable", "were unavailable");

    public static IReadOnlyList<string>? AvailableAtLeast(HistoryView history, Snapshot state, NodeLimit limit)
    {
        var places = history.Available
            .Where(place => limit.Selects(place.NodePool, place.Datacenter))
            .OrderBy(place => place.NodePool ?? place.Datacenter, StringComparer.Ordinal)
            .ToList();
        if (places.Count == 0 && UnknownPlace(state, limit) is { } unknown)
        {
            return unknown;
        }

        foreach (var place in places.DefaultIfEmpty(new Availability(limit.Pool, limit.Datacenter, 0, [])))
        {
            var expected = $"Expected at least {limit.Count} node(s){In(place.NodePool ?? place.Datacenter)} to stay available, but";
            if (place.Falls.TryGetValue(limit.Count, out var fall))
            {
                return Failure($"{expected} this change left {fall.Left}:", [fall.Cause]);
            }

            if (place.Count < limit.Count)
            {
                return [$"{expected} there have never been that many since the start or the last restore. {place.Count} are available."];
            }
        }

        return null;
    }

    public static IReadOnlyList<string>? RanAtLeast(HistoryView history, GroupSelector selector, long count) =>
        FirstFailure(history, selector, group =>
        {
            var expected = $"Expected {group.JobID}.{group.TaskGroup} never to run fewer than {count} allocation(s), but";
            if (group.LowestAt is not { } lowest || group.Lowest >= count)
            {
                // Lowest does not follow a group that a restore has put back to its start, until it is complete again.
                return group.Lowest is null || (group.Count > 0 && group.Running < count) ? Incomplete(expected, group) : null;
            }

            var result = $"{expected} {group.Lowest} ran at {HistoryChange.Moment(lowest.Index, lowest.Time)}"
                + $"{(lowest.Node.Length == 0 ? "" : $", when one stopped on {lowest.Node}")}.";
            return lowest.Causes.Count > 0 ? Failure($"{result} These drains and lost nodes caused it:", lowest.Causes)
                : lowest.Node.Length == 0 ? Failure($"{result} These drains were open:", lowest.Drains)
                : [$"{result} No drain and no lost node caused it. Look for a failed allocation or a change of the job."];
        });

    public static IReadOnlyList<string>? BelowAtMost(HistoryView history, GroupSelector selector, TimeSpan time) =>
        FirstFailure(history, selector, group =>
        {
            var expected = $"Expected {group.JobID}.{group.TaskGroup} to be below its count for at most {DurationText.Of(time)}, but";
            if (group.Below <= time)
            {
                return group.Lowest is null || group is { IsWatched: false, Count: > 0 } ? Incomplete(expected, group) : null;
            }

            var longest = group.Worst.Longest;
            return
            [
                $"{expected} it was for {group.TimeBelow}. The longest times:",
                .. longest.SelectMany(Describe),
                .. Advice(longest.SelectMany(shortage => shortage.Causes)),
            ];
        });

    /// <param name="node">The ID of one node, or null for all nodes that were removed.</param>
    public static IReadOnlyList<string>? DrainedBeforeRemoval(HistoryView history, string? node)
    {
        static bool IsEarly(HistoryChange change) => change is { Change: HistoryChange.Removed, Drained: not true, IsDueToClutter: false };
        var removed = ChangesOf(history, node)
            .GroupBy(change => change.ID)
            .Where(changes => changes.Any(change => change.Change == HistoryChange.Removed && (node is not null || !change.IsDueToClutter)))
            .ToList();
        if (removed.Find(changes => changes.Any(IsEarly)) is { } early)
        {
            var result = early.Any(change => change.IsDrainTooLate)
                ? $"The service turned off the busy machine of {early.First().Name} before its drain could move the work:"
                : $"The node {early.First().Name} was removed before a drain of it was complete:";
            return Failure(result, early.TakeLast(MaxListed));
        }

        if (removed.Count == 0)
        {
            return MissingEvidence(history) ?? [$"Expected {node ?? "a node"} to be drained and removed, but it was not removed."];
        }

        return node is null ? MissingEvidence(history) : null;
    }

    /// <param name="node">The ID of one node, or null for all nodes.</param>
    public static IReadOnlyList<string>? DrainedWithoutForce(HistoryView history, string? node)
    {
        const string Expected = "Expected each drain to end by itself, but";
        var ends = history.DrainEnds;
        if (node is null)
        {
            return ends switch
            {
                { Forced: > 0 } => Failure($"{Expected} a deadline or force ended {ends.Forced} of {ends.Completed}:", ends.FirstForced),
                { Completed: 0 } => [$"{Expected} no drain has completed."],
                _ => null,
            };
        }

        var own = ends.FirstForced.Where(change => IsOf(change, node)).Union(ChangesOf(history, node)).ToList();
        if (own.FindIndex(change => change.IsForced) is >= 0 and var forced)
        {
            return Failure($"{Expected} a deadline or force ended one of {own[forced].Name}:", own.Take(forced + 1).TakeLast(MaxListed));
        }

        if (!own.Exists(change => change.EndedBy is not null))
        {
            return MissingEvidence(history) ?? [$"{Expected} no drain of {node} has completed."];
        }

        return ends.Forced > DrainEnds.MaxKept ? MissingEvidence(history) : null;
    }

    /// <summary>Each change must come in a later write. Other changes can come in between.</summary>
    public static IReadOnlyList<string>? InOrder(HistoryView history, string node, IReadOnlyList<string> changes)
    {
        var own = ChangesOf(history, node).ToList();
        var (found, lastIndex) = (0, (ulong?)null);
        foreach (var change in own)
        {
            if (found < changes.Count && change.Change == changes[found] && change.Index != lastIndex)
            {
                (found, lastIndex) = (found + 1, change.Index);
            }
        }

        return found == changes.Count ? null : MissingEvidence(history) ?? Failure(
            $"Expected the changes {string.Join(", ", changes)} of the node {node}, but there is no {changes[found]}"
                + $"{(found == 0 ? "" : $" after {changes[found - 1]}")}:",
            own.TakeLast(MaxListed));
    }

    private static List<string>? AtMost(IReadOnlyList<DrainPeak> all, Snapshot state, NodeLimit limit, string expected, string found)
    {
        var peaks = all.Where(peak => limit.Selects(peak.NodePool, peak.Datacenter)).ToList();
        if (peaks.Find(peak => peak.Count > limit.Count) is { } broken)
        {
            return Failure(
                $"Expected at most {limit.Count} node(s){In(broken.NodePool ?? broken.Datacenter)} {expected} at a time, "
                    + $"but {broken.Count} {found} at once at index {broken.Index}:",
                broken.Drains);
        }

        return peaks.Count == 0 ? UnknownPlace(state, limit) : null;
    }

    private static string In(string? place) => place is null or "*" ? "" : $" in {place}";

    // With a misspelled name of a pool or a datacenter, a check would always pass.
    private static List<string>? UnknownPlace(Snapshot state, NodeLimit limit)
    {
        var name = limit.Pool ?? limit.Datacenter;
        if (name is null or "*")
        {
            return null;
        }

        var isPool = limit.Pool is not null;
        if (Tables.RecordsOf(state.Nodes).Any(node => (isPool ? node.NodePool : node.Datacenter) == name))
        {
            return null;
        }

        return [$"No node is in the {(isPool ? "node pool" : "datacenter")} '{name}'."];
    }

    private static IReadOnlyList<string>? FirstFailure(
        HistoryView history, GroupSelector selector, Func<GroupView, IReadOnlyList<string>?> check)
    {
        var groups = history.Groups.Where(selector.Selects).ToList();
        if (groups.Count > 0)
        {
            // An idle group cannot break a rule. If all are idle, the check fails, because it has nothing to judge.
            var judged = groups.TrueForAll(group => group.IsIdle) ? groups : groups.FindAll(group => !group.IsIdle);
            return judged.Select(check).FirstOrDefault(failure => failure is not null);
        }

        var group = selector.Group is null ? "" : $" with a group '{selector.Group}'";
        return
        [
            $"The history has no job '{selector.Job}'{group} in the namespace {selector.Namespace}. It has:",
            .. history.Groups.Take(MaxListed).Select(one => $"{one.Namespace}/{one.JobID}.{one.TaskGroup}").DefaultIfEmpty("none"),
        ];
    }

    private static string[] Incomplete(string expected, GroupView group) =>
    [
        $"{expected} it has {(group.Lowest is null ? "never run complete" : "not run complete since the restore")}: "
            + $"{group.Running} of {group.Count} run.",
    ];

    private static IEnumerable<string> Describe(ShortPeriod shortage)
    {
        var until = shortage.JoinedNode is { } node ? $" until {node} joined" : "";
        var unplaced = shortage.Unplaced is { } reason ? $" No node had room for a replacement{until}: {reason}." : "";
        var causes = shortage.Causes.Count > 0 ? "Caused by:" : "No drain and no lost node caused it.";
        var time = $"{DurationText.Of(shortage.Length)} from {HistoryChange.Moment(shortage.Index, shortage.Start)}.";
        return shortage.Causes.Select(change => $"  {change.Describe()}").Prepend($"{time}{unplaced} {causes}");
    }

    private static IEnumerable<HistoryChange> ChangesOf(HistoryView history, string? node) =>
        history.Changes.Where(change => change.Kind == "node" && (node is null || IsOf(change, node)));

    private static bool IsOf(HistoryChange change, string node) => change.ID.Equals(node, StringComparison.OrdinalIgnoreCase);

    private static IReadOnlyList<string>? MissingEvidence(HistoryView history) => history.Dropped == 0 ? null :
    [
        $"The result is not known, because the history has dropped {history.Dropped} change(s). "
            + "Raise History:Capacity, or clear the history after the test has arranged the cluster.",
    ];

    private static List<string> Failure(string result, IEnumerable<HistoryChange> changes)
    {
        List<HistoryChange> shown = [.. changes.Take(MaxListed)];
        return [result, .. shown.Select(change => change.Describe()).DefaultIfEmpty("none"), .. Advice(shown)];
    }

    private static string[] Advice(IEnumerable<HistoryChange> changes) =>
        changes.Any(change => DurationText.Parse(change.Deadline) < TimeSpan.FromSeconds(1))
            ? ["The Deadline of a drain is in nanoseconds. One hour is 3600000000000."]
            : [];
}

/// <param name="Count">The highest or lowest number of nodes that is allowed.</param>
/// <param name="Pool">The pool whose nodes count, * for each pool, or null.</param>
/// <param name="Datacenter">The datacenter whose nodes count, * for each datacenter, or null.</param>
internal sealed record NodeLimit(long Count, string? Pool, string? Datacenter)
{
    public bool Selects(string? pool, string? datacenter) => Matches(Pool, pool) && Matches(Datacenter, datacenter);

    private static bool Matches(string? wanted, string? place) => wanted == "*" ? place is not null : wanted == place;
}

/// <param name="Group">The name of one task group, or null for all groups of the job.</param>
internal sealed record GroupSelector(string Namespace, string Job, string? Group)
{
    public bool Selects(GroupView group) =>
        group.Namespace == Namespace && group.JobID == Job && (Group is null || Group == group.TaskGroup);
}
