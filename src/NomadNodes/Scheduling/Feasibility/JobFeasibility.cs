using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Checks the constraints of a job, and stores the results for computed classes of the job and its groups.</summary>
internal sealed class JobFeasibility
{
    internal const string ClassIneligible = "computed class ineligible";

    private readonly ConstraintSet _constraints;
    private readonly ClassMemo _memo;
    private readonly Dictionary<string, GroupFeasibility> _groups = [];

    internal JobFeasibility(Job job)
    {
        Job = job;
        _constraints = new ConstraintSet(job.Constraints ?? [], Operands);
        _memo = new ClassMemo(_constraints.Escapes);
    }

    internal Job Job { get; }

    internal OperandCache Operands { get; } = new();

    internal bool Escapes => _memo.Escapes || _groups.Values.Any(group => group.Memo.Escapes);

    internal ClassMemo Memo => _memo;

    /// <summary>Gets or sets whether a node has ruled out its class for a lack that other nodes of the class may not share.</summary>
    internal bool DependsOnNodeOrder { get; set; }

    internal bool IsOnEveryNode => Job.Type is JobType.System or JobType.Sysbatch;

    internal GroupFeasibility Group(TaskGroup group)
    {
        if (!_groups.TryGetValue(group.Name, out var known))
        {
            _groups.Add(group.Name, known = new GroupFeasibility(this, group));
        }

        return known;
    }

    /// <summary>Gets the reason why the node does not match the job, in the form of the metrics, or null if it does.</summary>
    internal string? Infeasible(Node node)
    {
        if (_memo.IsEligible(node.ComputedClass) is { } known)
        {
            return known ? null : ReasonOfClass(_memo, node);
        }

        var unmet = _constraints.Unmet(node);
        _memo.Remember(node.ComputedClass, unmet);
        return unmet;
    }

    /// <summary>Gets the reason for a node whose class is known not to match. Nomad: only system jobs repeat the first reason.</summary>
    internal string ReasonOfClass(ClassMemo memo, Node node) => IsOnEveryNode ? memo.Unmet[node.ComputedClass] : ClassIneligible;

    /// <summary>Gets whether any group can run on nodes of each class, or null if no result is known.</summary>
    internal IReadOnlyDictionary<string, bool>? Classes()
    {
        var classes = new SortedDictionary<string, bool>(StringComparer.Ordinal);
        foreach (var (name, eligible) in _groups.Values.SelectMany(group => group.Memo.Classes))
        {
            classes[name] = eligible || classes.GetValueOrDefault(name);
        }

        foreach (var (name, eligible) in _memo.Classes)
        {
            if (!eligible)
            {
                classes[name] = false;
            }
        }

        return classes.Count > 0 ? classes : null;
    }
}

/// <summary>Checks whether a node matches a group, regardless of its allocations.</summary>
internal sealed class GroupFeasibility
{
    private readonly JobFeasibility _job;
    private readonly HashSet<string> _drivers;
    private readonly ConstraintSet _constraints;
    private readonly HostRequirements _host;

    internal GroupFeasibility(JobFeasibility job, TaskGroup group)
    {
        _job = job;
        var tasks = group.Tasks ?? [];
        _drivers = [.. tasks.Select(task => task.Driver)];
        _constraints = new ConstraintSet([.. group.Constraints ?? [], .. tasks.SelectMany(task => task.Constraints ?? [])], job.Operands);
        _host = new HostRequirements(group, job.Operands);
        Memo = new ClassMemo(_constraints.Escapes);
    }

    internal ClassMemo Memo { get; }

    /// <summary>Gets whether all nodes of a <see cref="KnownNode.Kind"/> match if one of them does.</summary>
    internal bool DependsOnKindOnly => !_job.Memo.Escapes && !Memo.Escapes && _host.IsEmpty;

    /// <summary>Gets the reason why the node does not match, in the form of the metrics, or null if it does.</summary>
    internal string? Infeasible(Node node)
    {
        if (_job.Infeasible(node) is { } reason)
        {
            return reason;
        }

        switch (Memo.IsEligible(node.ComputedClass))
        {
            case false:
                return _job.ReasonOfClass(Memo, node);
            case true:
                // The health of drivers, volumes and devices is not part of the computed class, so it is checked for each node.
                return Drivers.Missing(_drivers, node) ?? _host.Missing(node);
        }

        var unmet = Drivers.Missing(_drivers, node) ?? _constraints.Unmet(node);
        if (unmet is null && _host.Missing(node) is { } missing)
        {
            unmet = missing;
            _job.DependsOnNodeOrder = true;
        }

        if (unmet != Drivers.MissingText || !_job.IsOnEveryNode)
        {
            // Nomad: a node whose driver is not healthy does not keep a system job from other nodes of its class.
            Memo.Remember(node.ComputedClass, unmet);
        }

        return unmet;
    }
}

/// <summary>
/// The results of a set of checks for each computed class. Nomad: all nodes of a class give the same result, so only the first one is
/// checked. This does not apply if a constraint refers to a <c>unique</c> value.
/// </summary>
internal sealed class ClassMemo(bool escapes)
{
    private readonly Dictionary<string, bool> _classes = [];
    private readonly Dictionary<string, string> _unmet = [];

    /// <summary>
    /// Gets whether a constraint refers to a value that differs between nodes of a class, so that the results must not be reused. Nomad:
    /// the results for eligible classes are still reported.
    /// </summary>
    internal bool Escapes => escapes;

    internal IReadOnlyDictionary<string, bool> Classes => _classes;

    /// <summary>Gets the reason for each class that does not match.</summary>
    internal IReadOnlyDictionary<string, string> Unmet => _unmet;

    /// <summary>Gets the result for a class, or null if it is not known.</summary>
    internal bool? IsEligible(string computedClass) => !escapes && _classes.TryGetValue(computedClass, out var eligible) ? eligible : null;

    internal void Remember(string computedClass, string? unmet)
    {
        if (computedClass.Length == 0 || (escapes && unmet is not null))
        {
            return;
        }

        _classes[computedClass] = unmet is null;
        if (unmet is not null)
        {
            _unmet[computedClass] = unmet;
        }
    }
}
