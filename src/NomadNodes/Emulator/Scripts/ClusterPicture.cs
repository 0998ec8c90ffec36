using NomadNodes.Model;

namespace NomadNodes.Emulator.Scripts;

/// <summary>The nodes and pools that a script has left.</summary>
/// <param name="Pools">What has happened to each pool since the start: created, updated, deleted. Other pools are not listed.</param>
internal sealed record ClusterPicture(IReadOnlyList<NodePicture> Nodes, IReadOnlyDictionary<string, string> Pools)
{
    /// <summary>Gets the keys of each pool's metadata.</summary>
    public Dictionary<string, List<string>> MetaKeys { get; init; } = [];

    /// <summary>Gets how many nodes have completed a drain since the start, and are still ineligible and without work.</summary>
    public int DrainedCount { get; init; }

    /// <summary>Gets the names of the nodes that are ineligible, do not drain, and still run work.</summary>
    public IReadOnlyList<string> IneligibleWithWork { get; init; } = [];

    /// <summary>Describes how this differs from the clean run. A script can choose other nodes, so only their numbers count.</summary>
    public List<string> DifferencesFrom(ClusterPicture clean)
    {
        var surplus = NodePicture.Surplus(Nodes, clean.Nodes);
        var lacking = NodePicture.Surplus(clean.Nodes, Nodes);
        List<string> differences = [];
        foreach (var node in surplus)
        {
            var expected = lacking.Find(other => other.Pool == node.Pool && other.Name == node.Name)
                ?? lacking.Find(other => other.Pool == node.Pool);
            differences.Add(node.DescribeBeside(expected));
            lacking.RemoveAll(other => ReferenceEquals(other, expected));
        }

        differences.AddRange(lacking.CountBy(node => node.Pool)
            .Select(pool => $"the pool {pool.Key} has {pool.Value} {(pool.Value == 1 ? "node" : "nodes")} too few"));
        // Without a missing drain, more work only shows that the script has chosen a busy node in place of an empty one.
        if (DrainedCount < clean.DrainedCount)
        {
            differences.AddRange(IneligibleWithWork
                .OrderByDescending(clean.IneligibleWithWork.Contains)
                .Skip(clean.IneligibleWithWork.Count)
                .Order(StringComparer.Ordinal)
                .Select(name => $"{name} is not drained and still runs work"));
        }

        foreach (var pool in Pools.Keys.Union(clean.Pools.Keys).Order(StringComparer.Ordinal))
        {
            var (change, expected) = (Pools.GetValueOrDefault(pool), clean.Pools.GetValueOrDefault(pool));
            if (change != expected)
            {
                differences.Add($"the pool {pool} was {change ?? $"not {expected}"}");
            }
            else if (clean.MetaKeys.TryGetValue(pool, out var keys) && keys.Count > MetaKeys[pool].Count)
            {
                // A write replaces the whole pool, so a script that ignores a failed read loses the other keys.
                differences.Add($"the pool {pool} lacks the metadata {keys.Except(MetaKeys[pool]).First()}");
            }
        }

        return differences;
    }
}

/// <summary>The state of a node, in an operator's words.</summary>
/// <param name="Scheduling">eligible, ineligible or draining.</param>
internal sealed record NodePicture(string Name, string Pool, string Status, string Scheduling)
{
    public static NodePicture Of(Node node) =>
        new(node.Name, node.NodePool, node.Status, node.DrainStrategy is null ? node.SchedulingEligibility : "draining");

    /// <summary>Gets the nodes by which a pool has more in one state than among the others.</summary>
    public static List<NodePicture> Surplus(IReadOnlyList<NodePicture> nodes, IReadOnlyList<NodePicture> others)
    {
        var unchanged = others.ToHashSet();
        var expected = others.ToLookup(node => node with { Name = "" });
        return
        [
            .. nodes.GroupBy(node => node with { Name = "" })
                .SelectMany(state => state.OrderByDescending(unchanged.Contains).Skip(expected[state.Key].Count()))
                .OrderBy(node => node.Name, StringComparer.Ordinal),
        ];
    }

    /// <param name="expected">The node that the clean run has in its place, or null.</param>
    public string DescribeBeside(NodePicture? expected) => expected switch
    {
        null => $"{Name} is one node too many in the pool {Pool}",
        _ when expected.Status == Status => $"{Name} is still {Scheduling}",
        _ when expected.Scheduling == Scheduling => $"{Name} is still {Status}",
        _ => $"{Name} is still {Status} and {Scheduling}",
    };
}
