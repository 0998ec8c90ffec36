using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The constraints distinct_hosts and distinct_property, which depend on the other allocations of the job.</summary>
internal sealed class DistinctRules
{
    private readonly string _group;
    private readonly JobPresence _presence;
    private readonly bool _jobHosts;
    private readonly bool _groupHosts;
    private readonly List<(string Target, PropertyCounts Counts, int Limit)> _properties = [];

    internal DistinctRules(Job job, TaskGroup group, JobPresence presence, Func<string, Node?> findNode)
    {
        _group = group.Name;
        _presence = presence;
        var own = (group.Constraints ?? []).Concat((group.Tasks ?? []).SelectMany(task => task.Constraints ?? [])).ToList();
        // Nomad: system and sysbatch jobs ignore distinct_hosts.
        var choosesNodes = job.Type is not (JobType.System or JobType.Sysbatch);
        _jobHosts = choosesNodes && (job.Constraints ?? []).Any(IsDistinctHosts);
        _groupHosts = choosesNodes && own.Exists(IsDistinctHosts);
        AddProperties(job.Constraints ?? [], null, findNode);
        AddProperties(own, group.Name, findNode);
    }

    /// <summary>Gets the counts that decide <see cref="BrokenProperty"/>.</summary>
    internal IEnumerable<PropertyCounts> Properties => _properties.Select(property => property.Counts);

    /// <summary>Gets the reason why the node cannot run another allocation, in the form of the metrics, or null if it can.</summary>
    internal string? Broken(Node node) => BrokenHost(node) ?? BrokenProperty(node);

    /// <summary>Like <see cref="Broken"/>, for the rules that depend only on the allocations of the node.</summary>
    internal string? BrokenHost(Node node)
    {
        if (_jobHosts && _presence.OnNode(node.ID) > 0)
        {
            return Operators.DistinctHosts;
        }

        if (_groupHosts && _presence.OnNode(node.ID, _group) > 0)
        {
            return Operators.DistinctHosts;
        }

        return null;
    }

    /// <summary>Like <see cref="Broken"/>, for the rules that also depend on other nodes.</summary>
    internal string? BrokenProperty(Node node)
    {
        foreach (var (target, counts, limit) in _properties)
        {
            if (counts.ValueOf(node) is not { } value)
            {
                return $"missing property \"{target}\"";
            }

            var used = counts.Of(value);
            if (used >= limit)
            {
                return string.Create(CultureInfo.InvariantCulture, $"distinct_property: {target}={value} used by {used} allocs");
            }
        }

        return null;
    }

    /// <summary>Gets whether a live allocation can stay on its node. The counts include it, so they can be at their limits.</summary>
    internal bool LetStay(Node node) =>
        !(_jobHosts && _presence.OnNode(node.ID) > 1)
        && !(_groupHosts && _presence.OnNode(node.ID, _group) > 1)
        && _properties.TrueForAll(property => property.Counts.ValueOf(node) is { } value && property.Counts.Of(value) <= property.Limit);

    /// <summary>Nomad: a value that is not a boolean leaves the rule on.</summary>
    private static bool IsDistinctHosts(Constraint constraint) =>
        constraint.Operand == Operators.DistinctHosts && (!GoBool.TryParse(constraint.RTarget, out var isOn, out _) || isOn);

    private void AddProperties(IEnumerable<Constraint> constraints, string? group, Func<string, Node?> findNode)
    {
        foreach (var constraint in constraints)
        {
            if (constraint.Operand != Operators.DistinctProperty)
            {
                continue;
            }

            var target = constraint.LTarget;
            var limit = int.TryParse(constraint.RTarget, NumberStyles.None, CultureInfo.InvariantCulture, out var given) && given > 0
                ? given
                : 1;
            _properties.Add((target, _presence.Count(node => Target.Resolve(target, node), group, findNode), limit));
        }
    }
}
