namespace NomadNodes.Scheduling;

/// <summary>
/// Counts the allocations that hold each port, core or device of a node. A plan can pass the resource of an allocation that it stops on to
/// a new one. Both hold it until the first has ended, so the removal of one holder does not always free a resource.
/// </summary>
internal sealed class Holders<T>
    where T : notnull
{
    private readonly Dictionary<T, int> _counts;

    internal Holders() => _counts = [];

    private Holders(Dictionary<T, int> counts) => _counts = counts;

    /// <summary>Gets the resources that have a holder.</summary>
    internal IReadOnlyCollection<T> Held => _counts.Keys;

    internal bool Contains(T resource) => _counts.ContainsKey(resource);

    /// <summary>Gets whether one of the resources has several holders.</summary>
    internal bool IsAnyShared(IEnumerable<T> resources) => resources.Any(resource => _counts.GetValueOrDefault(resource) > 1);

    internal Holders<T> Copy() => new(new Dictionary<T, int>(_counts));

    /// <summary>Changes the number of holders of a resource.</summary>
    internal void Change(T resource, int by)
    {
        if (_counts.GetValueOrDefault(resource) + by is > 0 and var count)
        {
            _counts[resource] = count;
        }
        else
        {
            _counts.Remove(resource);
        }
    }
}
