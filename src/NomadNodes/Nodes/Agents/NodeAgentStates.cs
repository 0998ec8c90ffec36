using System.Collections.Concurrent;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// The states of the agents of this cluster's nodes. They are kept until a reset, an import or the removal of a node that will not join
/// again, and are part of snapshots. Only the writer changes them, so that no change comes after the removal of the node. Reads are
/// thread-safe.
/// </summary>
internal sealed class NodeAgentStates([ClusterTime] TimeProvider clock) : ICommitObserver, IStatefulService
{
    private readonly ConcurrentDictionary<UuidKey, NodeAgentState> _states = new();
    private long _boots;

    /// <summary>Gets or sets a callback that the writer runs after each change.</summary>
    public Action<UuidKey>? Changed { get; set; }

    /// <summary>Gets the number of nodes whose agent state differs from the default.</summary>
    public int Count => _states.Count;

    /// <summary>Gets the nodes whose agent state differs from the default, in the order of their IDs.</summary>
    public IEnumerable<UuidKey> Ids => _states.Keys.Order();

    /// <summary>Gets the nodes that agents will register, in no order.</summary>
    public IEnumerable<Node> AbsentNodes => _states.Select(agent => agent.Value.AbsentNode).OfType<Node>();

    public NodeAgentState Of(UuidKey id) => _states.GetValueOrDefault(id, NodeAgentState.Default);

    public void SetSilent(UuidKey id, bool silent)
    {
        var now = clock.GetUtcNow();
        Change(id, state => state.Silent == silent ? state : state with { Silent = silent, Since = now });
    }

    public void SetReachable(UuidKey id, bool reachable) => Change(id, state => state with { Reachable = reachable });

    public void SetUsage(UuidKey id, HostUsage usage) => Change(id, state => state with { Usage = usage });

    /// <summary>Sets metadata that the same write stores in the node.</summary>
    public void SetMetadata(UuidKey id, ClientMetadata metadata) =>
        Change(id, state => state with { Metadata = metadata, MetadataDueAt = null });

    /// <summary>Sets metadata that the agent sends later. Nomad: a client sends all changes together, at the time of the first.</summary>
    public void SetMetadata(UuidKey id, ClientMetadata metadata, DateTimeOffset dueAt) =>
        Change(id, state => state with { Metadata = metadata, MetadataDueAt = state.MetadataDueAt ?? dueAt });

    public void SetPhase(UuidKey id, AgentPhase phase) => Change(id, state => state with { Phase = phase });

    /// <summary>Starts a new machine. If it has no time to join, the same write must register its node.</summary>
    public void Boot(Node node, BootTimes times, DateTimeOffset now)
    {
        var phase = times.IsAbsentAtFirst
            ? new AgentPhase.Booting(node, now + times.JoinAfter, times.ReadyAfter, ++_boots)
            : AfterJoin(times.ReadyAfter, ++_boots, now);
        Change(UuidKey.Of(node.ID), _ => NodeAgentState.Default with { Phase = phase });
    }

    /// <summary>Records a registration that the agent had not planned for this time.</summary>
    public void RecordRegistration(UuidKey id) =>
        Change(id, state => state.AbsentNode is null ? state : state with { Phase = AgentPhase.Running });

    /// <summary>Records a status report, which takes the place of the one that ends the agent's start.</summary>
    public void RecordStatus(UuidKey id) =>
        Change(id, state => state.Phase is AgentPhase.Starting ? state with { Phase = AgentPhase.Running } : state);

    /// <summary>Discards the state of an agent that has no node.</summary>
    public void Remove(UuidKey id) => Change(id, _ => NodeAgentState.Default);

    /// <summary>Records a heartbeat.</summary>
    public void RecordHeartbeat(UuidKey id)
    {
        var now = clock.GetUtcNow();
        Change(id, state => state with { LastHeartbeat = now });
    }

    /// <summary>
    /// Records a contact other than a heartbeat. Nomad: such a contact also extends the time until the next heartbeat is due.
    /// </summary>
    public void RecordContact(UuidKey id)
    {
        if (!Of(id).Silent)
        {
            return;
        }

        var now = clock.GetUtcNow();
        Change(id, state => state with { Since = now });
    }

    /// <summary>Gets a copy of the states that differ from the default.</summary>
    public IReadOnlyDictionary<UuidKey, NodeAgentState> ToDictionary() => new Dictionary<UuidKey, NodeAgentState>(_states);

    public object? SaveFor(ReplacementKind kind) => new SavedAgents(
        kind is ReplacementKind.Restore
            ? [.. _states]
            : [.. _states.Select(agent => KeyValuePair.Create(agent.Key, Unfinished(agent.Value)))],
        _boots);

    /// <summary>The agents go on after a restore as Nomad, because they are not part of the servers' state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        var now = clock.GetUtcNow();
        (var next, _boots) = replacement.Kind is ReplacementKind.RestoreAsNomad
            ? new SavedAgents([.. _states.Where(agent => Fits(agent.Key, agent.Value, replacement.State))], _boots)
            : replacement.Saved.Find<SavedAgents>() ?? new SavedAgents([], 0);
        // Only a manual clock returns to the time of the snapshot.
        var jump = replacement is { Kind: ReplacementKind.Restore, Saved.Time: { } saved } ? now - saved : TimeSpan.Zero;
        _states.Clear();
        foreach (var (id, state) in next.Where(agent => agent.Value != NodeAgentState.Default))
        {
            _states[id] = jump == TimeSpan.Zero ? state : state.After(jump, now);
        }
    }

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        if (_states.IsEmpty)
        {
            return;
        }

        foreach (var change in changes)
        {
            if (change is not { Table: StateTable.Nodes, Space: WatchSpace.Key, Key: { } hex })
            {
                continue;
            }

            var id = UuidKey.FromHex(hex);
            if (snapshot.Nodes.Find(id) is { } row)
            {
                Follow(id, row.Record);
            }
            else if (Of(id).AbsentNode is null)
            {
                _states.TryRemove(id, out _);
            }
        }
    }

    private static AgentPhase AfterJoin(TimeSpan readyAfter, long order, DateTimeOffset now) =>
        readyAfter > TimeSpan.Zero ? new AgentPhase.Starting(now + readyAfter, order) : AgentPhase.Running;

    // A restart of the server ends what a test has set, but the machines do not restart with it.
    private static NodeAgentState Unfinished(NodeAgentState state) => state.Phase is AgentPhase.Purged ? NodeAgentState.Default : new()
    {
        Phase = state.Phase,
        Metadata = state.MetadataDueAt is null ? null : state.Metadata,
        MetadataDueAt = state.MetadataDueAt,
    };

    private static bool Fits(UuidKey id, NodeAgentState state, Snapshot restored) =>
        state.Phase is AgentPhase.Booting ? restored.Nodes.Find(id) is null : restored.Nodes.Find(id) is not null;

    // An agent goes on only after its write was saved, so that it repeats one that has failed.
    private void Follow(UuidKey id, Node node)
    {
        if (Of(id) is { Metadata: { } metadata } agent && agent.MetadataDueAt <= clock.GetUtcNow() && metadata.IsStoredIn(node))
        {
            SetMetadata(id, metadata);
        }

        switch (Of(id).Phase)
        {
            case AgentPhase.Booting booting:
                SetPhase(id, AfterJoin(booting.ReadyAfter, booting.Order, clock.GetUtcNow()));
                break;
            case AgentPhase.Starting when node.Status != NodeStatus.Initializing:
            case AgentPhase.Purged:
                SetPhase(id, AgentPhase.Running);
                break;
        }
    }

    private void Change(UuidKey id, Func<NodeAgentState, NodeAgentState> change)
    {
        var before = Of(id);
        var after = change(before);
        if (after == before)
        {
            return;
        }

        if (after == NodeAgentState.Default)
        {
            _states.TryRemove(id, out _);
        }
        else
        {
            _states[id] = after;
        }

        Changed?.Invoke(id);
    }

    private sealed record SavedAgents(KeyValuePair<UuidKey, NodeAgentState>[] States, long Boots);
}
