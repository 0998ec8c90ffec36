using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Scripts;

/// <summary>What has happened since a script has started.</summary>
/// <param name="Changes">Lines about the nodes and the pools.</param>
/// <param name="Jobs">The running allocations of each group.</param>
internal sealed record ScriptSummary(IReadOnlyList<string> Changes, IReadOnlyList<RehearsalJob> Jobs)
{
    private const int MaxLines = 10;
    private const int MaxNames = 5;

    public static ScriptSummary Of(Snapshot state, NodeAgentStates agents, HistoryView history, ScriptBaseline baseline)
    {
        List<string> changes =
        [
            .. NodeStories(state, agents, history, baseline)
                .OrderBy(node => node.Name, StringComparer.Ordinal)
                .GroupBy(node => node.Story, node => node.Name)
                .Select(same => $"{string.Join(", ", Shorten([.. same], MaxNames))}: {same.Key}"),
            .. baseline.PictureOf(state, agents).Pools.Select(pool => $"pool {pool.Key}: {pool.Value}"),
        ];
        var lines = Shorten(changes, MaxLines).ConvertAll(line => PrintableText.Escape(line));
        if (history.Dropped > 0)
        {
            lines.Add($"{history.Dropped} earlier changes are left out. Raise History:Capacity to see them.");
        }
        else if (lines.Count == 0)
        {
            lines.Add("No node and no pool has changed.");
        }

        var jobs = history.Groups.Where(group => !group.IsIdle && !IsClutter(group, state)).Select(group => RowOf(group, state)).ToList();
        return new ScriptSummary(lines, jobs);
    }

    private static IEnumerable<(string Name, string Story)> NodeStories(
        Snapshot state, NodeAgentStates agents, HistoryView history, ScriptBaseline baseline)
    {
        var nodes = state.Nodes;
        var changes = history.Changes.Where(change => change.Kind == "node").ToLookup(change => UuidKey.Of(change.ID));
        foreach (var node in Tables.RecordsOf(nodes))
        {
            var id = UuidKey.Of(node.ID);
            var machine = baseline.MachineChange(id, agents.Of(id));
            if (machine is not null || changes.Contains(id))
            {
                var end = NodePicture.Of(node);
                yield return (node.Name, Join([.. changes[id].Select(WordFor), machine, $"ends {end.Status} and {end.Scheduling}"]));
            }
        }

        foreach (var removed in changes.Where(node => nodes.Find(node.Key) is null))
        {
            yield return (removed.Last().Name, Join(removed.Select(WordFor)));
        }
    }

    private static string? WordFor(HistoryChange change) => change switch
    {
        { EndedBy: DrainEnder.Deadline } => "drained by its deadline",
        { EndedBy: DrainEnder.Force } => "drained by force",
        { Change: HistoryChange.DrainCompleted } => "drained",
        { Change: HistoryChange.DrainCanceled } => "drain cancelled",
        { Change: HistoryChange.Registered } => "joined",
        { Change: HistoryChange.Removed } => "removed",
        _ => null,
    };

    private static bool IsClutter(GroupView group, Snapshot state) =>
        ClutterMarks.KindOf(state.Jobs.Find(new JobKey(group.Namespace, group.JobID))?.Record) is not null;

    // Real time is a part of the duration, so its last digits differ in each run.
    private static RehearsalJob RowOf(GroupView group, Snapshot state) => RehearsalJob.Of(group, state) with
    {
        TimeBelow = DurationText.Of(TimeSpan.FromMilliseconds(100 * Math.Round(group.Course.TimeBelow.TotalMilliseconds / 100))),
    };

    private static string Join(IEnumerable<string?> words) => string.Join(", ", words.OfType<string>().Distinct());

    private static List<string> Shorten(List<string> items, int most) =>
        items.Count <= most ? items : [.. items.Take(most), $"and {items.Count - most} more"];
}
