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
        _memo = new ClassMemo(job, _constraints.Escapes);
    }

    internal Job Job { get; }

    internal OperandCache Operands { get; } = new();

    internal bool Escapes => _memo.Escapes || _groups.Values.Any(group => group.Memo.Escapes);

    internal ClassMemo Memo => _memo;

    internal GroupFeasibility Group(TaskGroup group)
    {
        if (!_groups.TryGetValue(group.Name, out var known))
        {
            _groups.Add(group.Name, known = new GroupFeasibility(this, group));
        }

        return known;
    }

    /// <summary>Gets the reason why the node does not match the job, in the form of the metrics, or null if it does.</summary>
    internal string? Infeasible(Node node) => _memo.Note(node, _constraints.Unmet(node));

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
        Memo = new ClassMemo(job.Job, _constraints.Escapes);
    }

    internal ClassMemo Memo { get; }

    /// <summary>Gets whether all nodes of a <see cref="KnownNode.Kind"/> match if one of them does.</summary>
    internal bool DependsOnKindOnly => !_job.Memo.Escapes && !Memo.Escapes && _host.IsEmpty;

    /// <summary>Gets the reason why the node does not match, in the form of the metrics, or null if it does.</summary>
    /// <remarks>Nomad: a missing volume leaves the class eligible.</remarks>
    internal string? Infeasible(Node node) =>
        _job.Infeasible(node)
        ?? Memo.Note(node, Drivers.Missing(_drivers, node) ?? _constraints.Unmet(node) ?? _host.MissingHardware(node))
        ?? _host.MissingVolume(node);
}

/// <summary>
/// Records for each computed class whether any of its nodes has passed a set of checks. Nomad judges a class by its first node. That would
/// hide fitting nodes here, because simulated nodes often share a class, and real agents rarely do.
/// </summary>
internal sealed class ClassMemo(Job job, bool escapes)
{
    private readonly Dictionary<string, bool> _classes = [];

    /// <summary>
    /// Gets whether a constraint refers to a value that differs between nodes of a class. Nomad: only eligible classes are then reported.
    /// </summary>
    internal bool Escapes => escapes;

    internal IReadOnlyDictionary<string, bool> Classes => _classes;

    /// <summary>Records the result of a node, and returns its reason in the form of the metrics.</summary>
    /// <remarks><paramref name="unmet"/>: the check that the node has failed, or null.</remarks>
    internal string? Note(Node node, string? unmet)
    {
        if (node.ComputedClass.Length == 0)
        {
            return unmet;
        }

        if (unmet is null)
        {
            _classes[node.ComputedClass] = true;
            return null;
        }

        if (escapes || _classes.TryAdd(node.ComputedClass, false))
        {
            return unmet;
        }

        // Nomad: only system and sysbatch jobs repeat the reason for the further nodes of an ineligible class.
        return _classes[node.ComputedClass] || job.Type is JobType.System or JobType.Sysbatch ? unmet : JobFeasibility.ClassIneligible;
    }
}
