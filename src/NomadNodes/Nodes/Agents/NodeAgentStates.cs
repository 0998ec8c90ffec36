using System.Collections.Concurrent;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// The states of the agents of this cluster's nodes. They are kept until a reset, an import or the removal of a node that will not join
/// again, and are part of snapshots. A restart discards them. They change only inside writes, so that no change comes after the removal
/// of the node. Reads are thread-safe.
/// </summary>
internal sealed class NodeAgentStates([ClusterTime] TimeProvider clock) : ICommitObserver, IStatefulService
{
    private readonly ConcurrentDictionary<UuidKey, NodeAgentState> _states = new();

    /// <summary>Gets or sets a callback that the writer runs after each change.</summary>
    public Action<UuidKey>? Changed { get; set; }

    /// <summary>Gets the number of nodes whose agent state differs from the default.</summary>
    public int Count => _states.Count;

    /// <summary>Gets the nodes whose agent state differs from the default, in the order of their IDs.</summary>
    public IEnumerable<UuidKey> Ids => _states.Keys.Order();

    public NodeAgentState Of(UuidKey id) => _states.GetValueOrDefault(id, NodeAgentState.Default);

    public void SetSilent(UuidKey id, bool silent)
    {
        var now = clock.GetUtcNow();
        Change(id, state => state.Silent == silent ? state : state with { Silent = silent, Since = now });
    }

    public void SetReachable(UuidKey id, bool reachable) => Change(id, state => state with { Reachable = reachable });

    public void SetUsage(UuidKey id, HostUsage usage) => Change(id, state => state with { Usage = usage });

    public void SetMetadata(UuidKey id, ClientMetadata metadata) => Change(id, state => state with { Metadata = metadata });

    /// <summary>Sets the node with which the agent will join again, or null if it will not.</summary>
    public void SetPurged(UuidKey id, Node? node) =>
        Change(id, state => state with { Purged = node is null ? null : new PurgedNode(node, clock.GetUtcNow()) });

    /// <summary>Discards the state of an agent whose node was removed earlier.</summary>
    public void Remove(UuidKey id)
    {
        _states.TryRemove(id, out _);
        Changed?.Invoke(id);
    }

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

    public object? SaveFor(ReplacementKind kind) => kind is ReplacementKind.Restore ? new SavedAgents([.. _states]) : null;

    /// <summary>The agents go on after a restore as Nomad, because they are not part of the servers' state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        var now = clock.GetUtcNow();
        var next = replacement.Kind is ReplacementKind.RestoreAsNomad
            ? [.. _states.Where(agent => replacement.State.Nodes.Find(agent.Key) is not null)]
            : replacement.Saved.Find<SavedAgents>()?.States ?? [];
        // Unless the clock has returned to the time of the snapshot, a silence begins again.
        var hasJumped = replacement.Kind is ReplacementKind.Restore && replacement.Saved.Time != now;
        _states.Clear();
        foreach (var (id, state) in next)
        {
            _states[id] = hasJumped && state.Silent ? state with { Since = now } : state;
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
            if (snapshot.Nodes.Find(id) is null && Of(id).Purged is null)
            {
                _states.TryRemove(id, out _);
            }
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

        _states[id] = after;
        Changed?.Invoke(id);
    }

    private sealed record SavedAgents(KeyValuePair<UuidKey, NodeAgentState>[] States);
}
