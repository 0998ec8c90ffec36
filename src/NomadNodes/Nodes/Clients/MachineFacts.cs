using System.Collections.Immutable;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Keeps what a node stops showing of its machine: the time at which it has joined, and the address after the node's removal. Times are
/// Unix seconds. Only the writer changes them, and reads are thread-safe.
/// </summary>
internal sealed class MachineFacts(NodeAgentStates agents) : IWriteObserver, IStatefulService
{
    // A node that is added without a boot belongs to a machine that has run for this time.
    private const long UptimeBefore = 600;
    private const int MaxRemoved = 100_000;

    private volatile Facts _facts = Facts.None;

    public long JoinOf(Node node) => Find(node).At;

    public long BootOf(Node node)
    {
        var join = Find(node);
        var first = join.HasBooted ? join.At : join.At - UptimeBefore;
        return agents.Of(UuidKey.Of(node.ID)).StartedAt is { } restart ? Math.Max(first, restart.ToUnixTimeSeconds()) : first;
    }

    /// <summary>Gets the last removed node that had an IP address, or null.</summary>
    public UuidKey? RemovedFrom(string address) => _facts.Removed.TryGetValue(address, out var id) ? id : null;

    public void OnWritten(WriteRecord write)
    {
        foreach (var edit in write.Nodes)
        {
            switch (edit.Before, edit.After)
            {
                case (null, { } added) when agents.Of(UuidKey.Of(added.ID)).Phase is AgentPhase.Booting or AgentPhase.Starting:
                    Set(added, new Join(added.StatusUpdatedAt, HasBooted: true));
                    break;
                case ({ StatusUpdatedAt: not 0 } before, { } after) when before.StatusUpdatedAt != after.StatusUpdatedAt:
                    Set(before, Find(before));
                    break;
                case ({ } removed, null):
                    OnRemoved(removed);
                    break;
            }
        }
    }

    public object? SaveFor(ReplacementKind kind) => _facts;

    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is not ReplacementKind.RestoreAsNomad)
        {
            _facts = replacement.Saved.Find<Facts>() ?? Facts.None;
        }
    }

    // A node needs no entry while it has the time of its registration, so a large fleet costs nothing.
    private Join Find(Node node) => _facts.Joins.GetValueOrDefault(UuidKey.Of(node.ID), new Join(node.StatusUpdatedAt, HasBooted: false));

    private void Set(Node node, Join join) => _facts = _facts with { Joins = _facts.Joins.SetItem(UuidKey.Of(node.ID), join) };

    private void OnRemoved(Node node)
    {
        var id = UuidKey.Of(node.ID);
        var joins = agents.Of(id).Phase is AgentPhase.Purged ? _facts.Joins.SetItem(id, Find(node)) : _facts.Joins.Remove(id);
        var removed = _facts.Removed.Count < MaxRemoved ? _facts.Removed : Facts.None.Removed;
        _facts = new Facts(joins, removed.SetItem(HostPort.Host(node.HTTPAddr).ToString(), id));
    }

    private readonly record struct Join(long At, bool HasBooted);

    private sealed record Facts(ImmutableDictionary<UuidKey, Join> Joins, ImmutableDictionary<string, UuidKey> Removed)
    {
        public static Facts None { get; } = new([], []);
    }
}
