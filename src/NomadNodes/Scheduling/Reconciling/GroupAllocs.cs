using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The allocations of a group, classified by what the evaluation does with them.</summary>
internal sealed class GroupAllocs
{
    private readonly Dictionary<AllocAction, List<Allocation>> _byAction = [];

    internal GroupAllocs(IEnumerable<Allocation> allocs, TaskGroup group, AllocClassifier classifier)
    {
        // The rows are ordered by random IDs. The order by name does not depend on them.
        foreach (var alloc in allocs.OrderBy(alloc => NameIndex.Of(alloc.Name)).ThenBy(alloc => alloc.ID, StringComparer.Ordinal))
        {
            Of(classifier.Classify(alloc, group)).Add(alloc);
        }
    }

    internal List<Allocation> Kept => Of(AllocAction.Kept);

    internal List<Allocation> Migrating => Of(AllocAction.Migrate);

    internal List<Allocation> Lost => Of(AllocAction.Lost);

    internal List<Allocation> Disconnecting => Of(AllocAction.Disconnect);

    internal List<Allocation> RescheduleNow => Of(AllocAction.RescheduleNow);

    internal List<Allocation> RescheduleLater => Of(AllocAction.RescheduleLater);

    /// <summary>Gets the allocations that are not running, but are not replaced now.</summary>
    internal IEnumerable<Allocation> Unreplaced => [.. Of(AllocAction.Fulfilled), .. Of(AllocAction.FulfilledAndLost)];

    /// <summary>Gets all allocations that count towards the group, including those that will be replaced.</summary>
    internal IEnumerable<Allocation> Counted => [.. Unreplaced, .. Stoppable, .. Migrating];

    /// <summary>Gets the allocations of the group that can be stopped if there are too many.</summary>
    internal IEnumerable<Allocation> Stoppable => [.. Kept, .. Disconnecting, .. RescheduleNow, .. RescheduleLater];

    internal List<Allocation> Of(AllocAction action)
    {
        if (!_byAction.TryGetValue(action, out var allocs))
        {
            _byAction.Add(action, allocs = []);
        }

        return allocs;
    }

    internal void Remove(Allocation alloc)
    {
        foreach (var allocs in _byAction.Values)
        {
            allocs.Remove(alloc);
        }
    }
}
