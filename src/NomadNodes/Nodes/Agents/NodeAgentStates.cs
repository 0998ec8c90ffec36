using System.Collections.Concurrent;
using System.Collections.Immutable;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// The states of the agents of this cluster's nodes. They are kept until a reset, an import or the removal of a node that will not join
/// again, and are part of snapshots. Only the writer changes them, so that no change comes after the removal of the node. Reads are
/// thread-safe.
/// </summary>
internal sealed class NodeAgentStates([ClusterTime] TimeProvider clock, CurrentMode mode) : ICommitObserver, IStatefulService
{
    private readonly ConcurrentDictionary<UuidKey, NodeAgentState> _states = new();
    private long _boots;

    // The machines that are off and have no node. A restore as Nomad can bring their nodes back, but does not start them.
    private ImmutableHashSet<UuidKey> _ended = [];

    /// <summary>Gets or sets a callback that the writer runs after each change.</summary>
    public Action<UuidKey>? Changed { get; set; }

    /// <summary>Gets or sets a callback that the writer runs before it turns off the running machine of a known node.</summary>
    /// <remarks>Its second argument is <c>byService</c> of <see cref="TurnOff"/>.</remarks>
    public Action<Node, bool?>? TurningOff { get; set; }

    /// <summary>Gets the number of nodes whose agent state differs from the default.</summary>
    public int Count => _states.Count;

    /// <summary>Gets or sets a callback that the writer runs after it has turned off a machine, with or without a node.</summary>
    public Action<UuidKey>? TurnedOff { get; set; }

    /// <summary>Gets the nodes whose agent state differs from the default, in the order of their IDs.</summary>
    public IEnumerable<UuidKey> Ids => _states.Keys.Order();

    /// <summary>Gets the nodes that agents will register, in no order.</summary>
    public IEnumerable<Node> AbsentNodes => _states.Select(agent => agent.Value.AbsentNode).OfType<Node>();

    public NodeAgentState Of(UuidKey id) => _states.GetValueOrDefault(id, NodeAgentState.Default);

    /// <summary>Gets whether a machine is off for good, and has no node.</summary>
    public bool HasEnded(UuidKey id) => _ended.Contains(id);

    public void SetSilent(UuidKey id, bool silent, bool isDraining = false)
    {
        var now = clock.GetUtcNow();
        Change(id, state => state.IsSilenced == silent
            ? state
            : state with
            {
                IsSilenced = silent,
                IsSilencedInDrain = silent && isDraining,
                Since = state.IsOff ? state.Since : now,
                IsLostAfterResuming = false,
            });
    }

    public void SetReachable(UuidKey id, bool reachable) =>
        Change(id, state => state with { ForcedReachable = reachable && !state.IsOff ? null : reachable });

    public void SetUsage(UuidKey id, HostUsage usage) => Change(id, state => state with { Usage = usage });

    /// <summary>Sets metadata that the same write stores in the node.</summary>
    public void SetMetadata(UuidKey id, ClientMetadata metadata) =>
        Change(id, state => state with { Metadata = metadata, MetadataDueAt = null });

    /// <summary>Sets metadata that the agent sends later. Nomad: a client sends all changes together, at the time of the first.</summary>
    public void SetMetadata(UuidKey id, ClientMetadata metadata, DateTimeOffset dueAt) =>
        Change(id, state => state with { Metadata = metadata, MetadataDueAt = state.MetadataDueAt ?? dueAt });

    public void SetPhase(UuidKey id, AgentPhase phase) => Change(id, state => state with { Phase = phase });

    /// <summary>Plans what an agent that does not run will find out about a driver. Null withdraws that.</summary>
    public void SetDriverAtStart(UuidKey id, string name, DriverHealth? health) => Change(id, state => state with
    {
        DriversAtStart = health is null ? state.DriversAtStart?.Remove(name) : (state.DriversAtStart ?? []).SetItem(name, health),
    });

    /// <summary>Starts a new machine. If it has no time to join, the same write must register its node.</summary>
    public void Boot(Node node, BootTimes times, DateTimeOffset now)
    {
        var phase = times.IsAbsentAtFirst
            ? new AgentPhase.Booting(node, now + times.JoinAfter, times.ReadyAfter, ++_boots)
            : AfterJoin(times.ReadyAfter, ++_boots, now);
        _ended = _ended.Remove(UuidKey.Of(node.ID));
        Change(UuidKey.Of(node.ID), state => new NodeAgentState { Phase = phase, DriversAtStart = state.DriversAtStart });
    }

    /// <summary>Turns off the machine of a known node. The faults of its agent end with it.</summary>
    /// <param name="byService">Whether the tested service has ordered it, or null if the caller has not said so.</param>
    /// <param name="next">The node that it registers in its next boot, and the times of this boot. Null leaves it off.</param>
    public void TurnOff(Node node, bool? byService, (Node Node, BootTimes Times)? next = null)
    {
        if (Of(UuidKey.Of(node.ID)).IsRunning)
        {
            TurningOff?.Invoke(node, byService);
        }

        var now = clock.GetUtcNow();
        var boot = next is var (sent, times) ? new AgentPhase.Booting(sent, now + times.JoinAfter, times.ReadyAfter, ++_boots) : null;
        Change(UuidKey.Of(node.ID), state => state with
        {
            Phase = (state.Phase as AgentPhase.Off ?? new AgentPhase.Off()) with { Boot = boot },
            IsSilenced = false,
            IsSilencedInDrain = false,
            ForcedReachable = null,
            ReportedStatus = null,
            Since = state.Silent ? state.Since : now,
        });
    }

    /// <summary>Records the start of a machine that was off. The same write must register its node with all its metadata.</summary>
    /// <param name="index">The index of this registration.</param>
    public void RecordStart(UuidKey id, TimeSpan readyAfter, ulong index, bool hadTasks)
    {
        var now = clock.GetUtcNow();
        Change(id, state => new NodeAgentState
        {
            Phase = AfterJoin(readyAfter, ++_boots, now),
            ForcedReachable = state.ForcedReachable is false ? false : null,
            Since = now,
            StartIndex = hadTasks ? index : 0,
            RestartIndex = index,
            StartedAt = now,
            LastHeartbeat = state.LastHeartbeat,
            Usage = state.Usage,
            DriversAtStart = state.DriversAtStart,
        });
    }

    /// <summary>Records that the agent of a running machine has started again, and has registered its node at this index.</summary>
    public void RecordRestart(UuidKey id, ulong index) => Change(id, state => state with { RestartIndex = index });

    /// <summary>Returns to an earlier state after a write has failed.</summary>
    public void Undo(UuidKey id, NodeAgentState earlier) => Change(id, _ => earlier);

    /// <summary>Records a registration that the agent had not planned for this time.</summary>
    public void RecordRegistration(UuidKey id) =>
        Change(id, state => state.AbsentNode is null && !state.IsOff ? state : state with { Phase = AgentPhase.Running });

    /// <summary>Makes sure that the agent of a node that the same write removes does not register it again.</summary>
    public void CancelJoin(UuidKey id) => Change(id, state => state.Phase is AgentPhase.Off off
        ? state with { Phase = off with { Boot = null } }
        : state with { Phase = AgentPhase.Running });

    /// <summary>Records a status report, which takes the place of the one that ends the agent's start.</summary>
    public void RecordStatus(UuidKey id, string status) => Change(id, state => state with
    {
        Phase = state.Phase is AgentPhase.Starting ? AgentPhase.Running : state.Phase,
        ReportedStatus = status == NodeStatus.Ready ? null : status,
    });

    /// <summary>Discards the state of an agent that has no node.</summary>
    public void Remove(UuidKey id) => Change(id, _ => NodeAgentState.Default);

    /// <summary>Turns off a machine that has no node.</summary>
    public void End(UuidKey id)
    {
        _ended = _ended.Add(id);
        Remove(id);
        TurnedOff?.Invoke(id);
    }

    /// <summary>Records a heartbeat.</summary>
    public void RecordHeartbeat(UuidKey id)
    {
        var now = clock.GetUtcNow();
        Change(id, state => state with { LastHeartbeat = now });
    }

    /// <summary>Records that the servers expire or purge a node, which an agent that runs notices with its next heartbeat.</summary>
    public void RecordLoss(UuidKey id) =>
        Change(id, state => state is { Silent: false, Since: not null } ? state with { IsLostAfterResuming = true } : state);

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

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restore ? Save() : Save().ForRestart();

    /// <summary>The agents go on after a restore as Nomad, because they are not part of the servers' state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        var now = clock.GetUtcNow();
        var next = replacement.Kind is ReplacementKind.RestoreAsNomad
            ? Save().AfterRestoreAsNomad(replacement.Previous, replacement.State, now)
            : replacement.Saved.Find<SavedAgents>() ?? SavedAgents.None;
        // Only a manual clock returns to the time of the snapshot.
        var jump = replacement is { Kind: ReplacementKind.Restore, Saved.Time: { } saved } ? now - saved : TimeSpan.Zero;
        _boots = next.Boots;
        _ended = next.Ended;
        _states.Clear();
        foreach (var (id, state) in next.States.Where(agent => agent.Value != NodeAgentState.Default))
        {
            _states[id] = jump == TimeSpan.Zero ? state : state.After(jump, now);
        }

        // After a start or an import, only the nodes know of metadata that waits. Its delay begins again.
        foreach (var (id, row) in replacement.State.Nodes.Rows)
        {
            if (ClientMetadata.WaitsIn(row.Record) && Of(id).Metadata is null)
            {
                _states[id] = Of(id) with { Metadata = ClientMetadata.Of(row.Record), MetadataDueAt = now + mode.MetaDelay };
            }
        }
    }

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        if (_states.IsEmpty && _ended.IsEmpty)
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
                OnNodeSaved(id, row.Record);
            }
            else
            {
                FollowRemoval(id);
            }
        }
    }

    private static AgentPhase AfterJoin(TimeSpan readyAfter, long order, DateTimeOffset now) =>
        readyAfter > TimeSpan.Zero ? new AgentPhase.Starting(now + readyAfter, order) : AgentPhase.Running;

    private SavedAgents Save() => new(ToDictionary(), _ended, _boots);

    // An agent enters its next phase only after its write was saved, so that it repeats a write that has failed.
    private void OnNodeSaved(UuidKey id, Node node)
    {
        _ended = _ended.Remove(id);
        if (Of(id).StartIndex > 0 && !Of(id).HasLostTasks(node))
        {
            Change(id, state => state with { StartIndex = 0 });
        }

        if (Of(id).IsSilencedInDrain && !NodeAgentState.HasUnfinishedDrain(node))
        {
            Change(id, state => state with { IsSilencedInDrain = false });
        }

        if (Of(id) is { Metadata: { } metadata } agent && agent.MetadataDueAt <= clock.GetUtcNow() && metadata.IsSentTo(node))
        {
            SetMetadata(id, metadata);
        }

        switch (Of(id).Phase)
        {
            case AgentPhase.Booting booting:
                SetPhase(id, AfterJoin(booting.ReadyAfter, booting.Order, clock.GetUtcNow()));
                break;
            case AgentPhase.Starting when node.Status != NodeStatus.Initializing:
            case AgentPhase.Purged or AgentPhase.Off { PurgedNode: not null }:
                SetPhase(id, AgentPhase.Running);
                break;
        }

        if (Of(id) is { IsRunning: true, DriversAtStart: not null })
        {
            Change(id, state => state with { DriversAtStart = null });
        }
    }

    private void FollowRemoval(UuidKey id)
    {
        switch (Of(id).Phase)
        {
            case AgentPhase.Off { Boot: { } boot }:
                Change(id, state => state.AsNewMachine(boot));
                break;
            case AgentPhase.Off { PurgedNode: null }:
                End(id);
                break;
            case var _ when Of(id).AbsentNode is null:
                _states.TryRemove(id, out _);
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
        if (before.IsRunning && !after.IsRunning)
        {
            TurnedOff?.Invoke(id);
        }
    }
}
