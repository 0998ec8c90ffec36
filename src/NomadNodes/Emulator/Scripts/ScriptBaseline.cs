using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.State;

namespace NomadNodes.Emulator.Scripts;

/// <summary>A cluster before a script starts. It tells the script's changes from what the seed has brought.</summary>
internal sealed class ScriptBaseline(Snapshot start, NodeAgentStates agentsAtStart)
{
    private readonly IReadOnlyDictionary<UuidKey, NodeAgentState> _agents = agentsAtStart.ToDictionary();

    public ClusterPicture PictureOf(Snapshot state, NodeAgentStates agents)
    {
        // The content of a pool can differ between runs, as a date in its metadata does. So its values are not compared.
        var pools = Tables.RecordsOf(start.NodePools).ToDictionary(pool => pool.Name, _ => "deleted");
        foreach (var pool in Tables.RecordsOf(state.NodePools))
        {
            var before = start.NodePools.Find(new TextKey(pool.Name))?.Record;
            pools[pool.Name] = before is null ? "created" : "updated";
            if (before is not null && HaveSameContent(before, pool))
            {
                pools.Remove(pool.Name);
            }
        }

        // After an election, the node of a machine that is off needs more than five minutes to go down.
        var nodes = Tables.RecordsOf(state.Nodes)
            .Select(node => agents.Of(UuidKey.Of(node.ID)).IsOff ? node with { Status = NodeStatus.Down } : node)
            .ToList();
        var ineligible = nodes
            .Where(node => node is { SchedulingEligibility: NodeEligibility.Ineligible, DrainStrategy: null })
            .ToLookup(node => MachineEnd.WorkOn(node, state).Count > 0);
        return new ClusterPicture([.. nodes.Select(NodePicture.Of)], pools)
        {
            MetaKeys = Tables.RecordsOf(state.NodePools).ToDictionary(pool => pool.Name, pool => pool.Meta?.Keys.ToList() ?? []),
            DrainedCount = ineligible[false].Count(HasCompletedDrain),
            IneligibleWithWork = [.. ineligible[true].Select(node => node.Name)],
        };
    }

    /// <inheritdoc cref="ScriptEnd.OpenDrains"/>
    public List<NodePicture> OpenDrainsIn(Snapshot state) =>
    [
        .. from node in Tables.RecordsOf(state.Nodes)
           let id = UuidKey.Of(node.ID)
           where node.DrainStrategy is not null && node.DrainStrategy != start.Nodes.Find(id)?.Record.DrainStrategy
           where state.AllocsOnNode(id).Any(alloc => !alloc.IsClientTerminal)
           select NodePicture.Of(node),
    ];

    /// <inheritdoc cref="ScriptEnd.LowestRunning"/>
    public Dictionary<GroupKey, int> LowestRunningIn(HistoryView history) => history.Groups
        .Where(group => start.Jobs.Find(new JobKey(group.Namespace, group.JobID))?.Record.Type == JobType.Service)
        .ToDictionary(group => new GroupKey(group.Namespace, group.JobID, group.TaskGroup), group => group.Course.Lowest);

    /// <inheritdoc cref="ScriptEnd.Counts"/>
    public Dictionary<GroupKey, long> CountsIn(Snapshot state) => Tables.RecordsOf(start.Jobs)
        .Where(job => job.Type == JobType.Service)
        .SelectMany(job => job.TaskGroups ?? [], (job, group) => new GroupKey(job.Namespace, job.ID, group.Name))
        .Distinct()
        .ToDictionary(group => group, group => CountOf(group, state));

    /// <inheritdoc cref="ScriptEnd.HasScaled"/>
    public bool HasScaled(Snapshot state) => CountsIn(start).Any(group => group.Value != CountOf(group.Key, state));

    /// <inheritdoc cref="ScriptEnd.NodesWorkedOn"/>
    public List<string> NodesWorkedOn(Snapshot state, HistoryView history, NodeAgentStates agents)
    {
        var written = history.Changes.Where(change => IsOfScript(change.Request)).Select(change => change.ID).ToHashSet();
        return
        [
            .. from node in Tables.RecordsOf(start.Nodes)
               let id = UuidKey.Of(node.ID)
               where written.Contains(node.ID) || MachineChange(id, agents.Of(id)) is not null || ShowsWork(node, state)
               select node.ID,
        ];
    }

    /// <inheritdoc cref="ScriptEnd.HasChanged"/>
    public bool HasChanged(HistoryView history, NodeAgentStates agents) =>
        history.Dropped > 0
        || history.Changes.Any(change => IsOfScript(change.Request) || IsNewMachine(change))
        || agents.Ids.Any(id => MachineChange(id, agents.Of(id)) is not null);

    /// <summary>Says what has happened to a machine, or returns null. That is no write, so the history does not have it.</summary>
    public string? MachineChange(UuidKey id, NodeAgentState agent)
    {
        var before = _agents.GetValueOrDefault(id, NodeAgentState.Default);
        return agent.IsOff && !before.IsOff ? "turned off"
            : agent.IsSilenced && !before.IsSilenced ? "silenced"
            : !agent.Silent && agent.Since != before.Since ? "rebooted"
            : agent.Metadata != before.Metadata ? "metadata changed"
            : null;
    }

    // A stopped job counts as a purged one does, because the garbage collection can remove it in only some runs.
    private static long CountOf(GroupKey group, Snapshot state) =>
        state.Jobs.Find(new JobKey(group.Namespace, group.JobID))?.Record is { Stop: false } job
            ? job.FindGroup(group.TaskGroup)?.Count ?? 0
            : 0;

    // The history can have dropped the change.
    private static bool ShowsWork(Node before, Snapshot state) =>
        state.Nodes.Find(UuidKey.Of(before.ID))?.Record is { } after
        && (after.SchedulingEligibility != before.SchedulingEligibility || after.LastDrain?.StartedAt != before.LastDrain?.StartedAt);

    // A hidden request to Nomad's API is setup.
    private static bool IsOfScript(WriteCause? request) =>
        request is not null && (request.IsOfClient || !request.Path.StartsWith("/v1/", StringComparison.Ordinal));

    // A machine that boots registers its node without a request.
    private bool IsNewMachine(HistoryChange change) =>
        change.Change == HistoryChange.Registered && !_agents.ContainsKey(UuidKey.Of(change.ID));

    private bool HasCompletedDrain(Node node) =>
        node.LastDrain is { Status: DrainStatus.Complete } drain && drain != start.Nodes.Find(UuidKey.Of(node.ID))?.Record.LastDrain;

    private static bool HaveSameContent(NodePool one, NodePool other) =>
        one == other with { Meta = one.Meta, Hash = one.Hash, CreateIndex = one.CreateIndex, ModifyIndex = one.ModifyIndex }
        && (one.Meta?.ToHashSet() ?? []).SetEquals(other.Meta?.ToList() ?? []);
}
