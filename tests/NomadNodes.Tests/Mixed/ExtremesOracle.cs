using System.Text.Json;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Mixed;

/// <summary>Computes the extremes of the history by counting each whole state, with the rules of the manual.</summary>
internal sealed class ExtremesOracle
{
    private readonly SortedDictionary<string, int> _extremes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _services = [];
    private readonly HashSet<string> _unknown = [];
    private HashSet<string> _complete = [];

    /// <summary>Gets the groups of stored jobs that have run complete.</summary>
    public HashSet<string> CompleteIn(Snapshot state) => [.. _complete.Intersect(CountsIn(state).Keys)];

    /// <summary>Gets those of the groups that have an allocation that is not pending.</summary>
    public static HashSet<string> StartedIn(Snapshot state, IEnumerable<string> groups) =>
        [.. groups.Intersect(Tables.RecordsOf(state.Allocs).Where(alloc => alloc.ClientStatus != "pending").Select(GroupOf))];

    public void Forget() => _extremes.Clear();

    /// <summary>Stops judging the groups on a machine that the service has ended. No state shows that their work has stopped.</summary>
    public void LeaveOut(Snapshot state, string node) =>
        _unknown.UnionWith(Tables.RecordsOf(state.Allocs).Where(alloc => alloc.NodeID == node && !alloc.IsTerminal).Select(GroupOf));

    /// <summary>Continues with another state, in which these groups count as complete.</summary>
    public void Replace(Snapshot state, IEnumerable<string> complete)
    {
        _complete = [.. complete.Intersect(CountsIn(state).Keys)];
        _services.Clear();
        Count(state);
    }

    public void Count(Snapshot state)
    {
        var draining = Tables.RecordsOf(state.Nodes)
            .Where(node => node.DrainStrategy is not null && !ClutterMarks.HasOwnDrain(node))
            .ToList();
        foreach (var (place, count) in draining.CountBy(node => $"pool {node.NodePool}").Append(new("cluster", draining.Count)))
        {
            _extremes[place] = Math.Max(count, _extremes.GetValueOrDefault(place));
        }

        var counts = CountsIn(state);
        _services.UnionWith(counts.Where(group => group.Value is not null).Select(group => group.Key));
        var live = Tables.RecordsOf(state.Allocs).Where(alloc => !alloc.IsTerminal).ToLookup(GroupOf);
        foreach (var group in counts.Keys.Union(live.Select(allocs => allocs.Key)).Union(_complete).ToList())
        {
            var running = live[group].Count(alloc => alloc.ClientStatus == "running");
            var wanted = _services.Contains(group) ? counts.GetValueOrDefault(group) ?? 0 : live[group].Count();
            if ((wanted > 0 && running >= wanted) || _complete.Contains(group))
            {
                _complete.Add(group);
                _extremes[group] = Math.Min(running, _extremes.GetValueOrDefault(group, int.MaxValue));
            }
        }
    }

    public void Check(JsonElement history)
    {
        var pools = history.GetProperty("MostDrainingByPool").EnumerateObject().Select(pool => $"pool {pool.Name}: {pool.Value}");
        var groups =
            from one in history.GetProperty("Groups").EnumerateArray()
            let lowest = one.GetProperty("Lowest")
            let name = $"{one.GetProperty("Namespace")}/{one.GetProperty("JobID")}/{one.GetProperty("TaskGroup")}"
            where lowest.ValueKind != JsonValueKind.Null && !_unknown.Contains(name)
            select $"{name}: {lowest}";
        var known = _extremes.Where(extreme => !_unknown.Contains(extreme.Key));
        Assert.Equal(
            known.Select(extreme => $"{extreme.Key}: {extreme.Value}").Order(StringComparer.Ordinal),
            pools.Concat(groups).Append($"cluster: {history.GetProperty("MostDraining")}").Order(StringComparer.Ordinal));
    }

    private static string GroupOf(Allocation alloc) => $"{alloc.Namespace}/{alloc.JobID}/{alloc.TaskGroup}";

    /// <summary>Gets the groups of all jobs. Only those of services have a count.</summary>
    private static Dictionary<string, long?> CountsIn(Snapshot state) => Tables.RecordsOf(state.Jobs)
        .SelectMany(job => job.TaskGroups!, (job, group) => (job, group))
        .ToDictionary(
            one => $"{one.job.Namespace}/{one.job.ID}/{one.group.Name}",
            one => one.job.Type != "service" ? null : one.job.Stop ? 0 : (long?)one.group.Count);
}
