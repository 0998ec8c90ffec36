using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>
/// Keeps the candidate nodes and their usage from one evaluation to the next, so that an evaluation does not read all nodes and
/// allocations. It compares the states of both evaluations to find what is outdated. This type is not thread-safe.
/// </summary>
/// <remarks>It only saves time, and must never change a decision.</remarks>
internal sealed class CandidateCache
{
    // Most clusters have few combinations of node pool and datacenters.
    private const int MaxLists = 16;

    private readonly Dictionary<UuidKey, KnownNode> _usable = [];
    private readonly List<(string Pool, IReadOnlyList<string> Datacenters, CandidateNodes Candidates)> _lists = [];
    private SortedTree<UuidKey, Row<Node>> _nodes = SortedTree<UuidKey, Row<Node>>.Empty;
    private SortedTree<UuidKey, Row<Allocation>>? _allocs;

    internal CandidateNodes For(Job job, Snapshot state)
    {
        UpdateNodes(state);
        UpdateUsage(state);
        var datacenters = job.Datacenters ?? [];
        if (_lists.Find(list => list.Pool == job.NodePool && list.Datacenters.SequenceEqual(datacenters)).Candidates is { } known)
        {
            return known;
        }

        if (_lists.Count == MaxLists)
        {
            _lists.RemoveAt(0);
        }

        var candidates = new CandidateNodes(job, UsableNodes());
        _lists.Add((job.NodePool, datacenters, candidates));
        return candidates;
    }

    private IEnumerable<KnownNode> UsableNodes()
    {
        foreach (var (key, _) in _nodes)
        {
            if (_usable.TryGetValue(key, out var known))
            {
                yield return known;
            }
        }
    }

    private void UpdateNodes(Snapshot state)
    {
        foreach (var change in TreeChanges.Between(_nodes, state.Nodes.Rows))
        {
            if (change.After?.Record is { } node && CandidateNodes.IsUsable(node))
            {
                _usable[change.Key] = new KnownNode(node);
                _lists.Clear();
            }
            else if (_usable.Remove(change.Key))
            {
                _lists.Clear();
            }
        }

        _nodes = state.Nodes.Rows;
    }

    private void UpdateUsage(Snapshot state)
    {
        foreach (var change in TreeChanges.Between(_allocs ?? state.Allocs.Rows, state.Allocs.Rows))
        {
            ForgetUsage(change.Before);
            ForgetUsage(change.After);
        }

        _allocs = state.Allocs.Rows;
    }

    private void ForgetUsage(Row<Allocation>? alloc)
    {
        if (alloc is not null && UuidKey.OfOrNull(alloc.Record.NodeID) is { } id && _usable.TryGetValue(id, out var known))
        {
            known.Usage = null;
        }
    }
}
