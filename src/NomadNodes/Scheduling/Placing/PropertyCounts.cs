using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Counts the allocations of a job by the value of a node property.</summary>
/// <param name="valueOf">Gets the value of a node, or null if the node does not have the property.</param>
/// <param name="group">The name of the group, or null for all groups.</param>
/// <param name="findNode">Gets a node by its ID.</param>
internal sealed class PropertyCounts(Func<Node, string?> valueOf, string? group, Func<string, Node?> findNode)
{
    private readonly Dictionary<string, int> _counts = [];
    private readonly List<string> _changes = [];
    private (int Least, int Most)? _range;
    private bool _isRangeOld;

    /// <summary>Gets the values whose count has changed, with one entry for each change.</summary>
    internal IReadOnlyList<string> Changes => _changes;

    /// <summary>Gets the least and the most allocations of a value that has any, or null if none has.</summary>
    internal (int Least, int Most)? Range
    {
        get
        {
            if (_isRangeOld)
            {
                var used = _counts.Values.Where(count => count > 0).ToList();
                (_range, _isRangeOld) = (used.Count == 0 ? null : (used.Min(), used.Max()), false);
            }

            return _range;
        }
    }

    internal string? ValueOf(Node node) => valueOf(node);

    internal int Of(string value) => _counts.GetValueOrDefault(value);

    internal void Move(string ofGroup, string nodeId, int by)
    {
        if (group is not null && group != ofGroup)
        {
            return;
        }

        if (findNode(nodeId) is { } node && valueOf(node) is { } value)
        {
            _counts[value] = _counts.GetValueOrDefault(value) + by;
            _isRangeOld = true;
            _changes.Add(value);
        }
    }
}
