using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// The allocations that are moved in one write. Nomad: they are collected for one second after the first one. They are moved even if their
/// drain is cancelled or changed during this time.
/// </summary>
internal sealed class MoveBatch
{
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    private readonly Dictionary<UuidKey, DrainMark> _marks = [];
    private readonly HashSet<JobKey> _jobs = [];
    private readonly HashSet<UuidKey> _nodes = [];

    /// <summary>Gets the time of the write, or null if the batch is empty.</summary>
    public DateTimeOffset? Due { get; private set; }

    public IReadOnlyCollection<DrainMark> Marks => _marks.Values;

    /// <summary>Gets the nodes whose deadline has passed. Their drains are completed.</summary>
    public IReadOnlyCollection<UuidKey> Nodes => _nodes;

    public bool IsDue(DateTimeOffset now) => Due <= now;

    public bool Contains(UuidKey alloc) => _marks.ContainsKey(alloc);

    /// <summary>Gets whether allocations of the job move for another reason than a deadline.</summary>
    public bool Contains(JobKey job) => _jobs.Contains(job);

    /// <summary>Gets whether the batch can contain allocations of the job. If it cannot, their IDs need not be parsed.</summary>
    public bool MayConcern(JobKey job) => _jobs.Contains(job) || _nodes.Count > 0;

    public void Add(JobKey job, IReadOnlyList<DrainMark> marks, DateTimeOffset now)
    {
        foreach (var mark in marks)
        {
            _marks[mark.AllocId] = mark;
            _jobs.Add(job);
            Due ??= now + Window;
        }
    }

    /// <summary>Adds the allocations of a node whose deadline has passed.</summary>
    public void Force(UuidKey node, IReadOnlyList<DrainMark> marks, DateTimeOffset now)
    {
        foreach (var mark in marks)
        {
            _marks[mark.AllocId] = mark;
        }

        _nodes.Add(node);
        Due ??= now + Window;
    }

    public void Clear()
    {
        _marks.Clear();
        _jobs.Clear();
        _nodes.Clear();
        Due = null;
    }
}
