using NomadNodes.Emulator.Binding;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.History;

/// <summary>The number of running allocations of one task group over time.</summary>
internal sealed class GroupHistory(GroupKey key)
{
    // The indexes in the names of the lost batch allocations that have no replacement.
    private readonly SortedSet<int> _lost = [];
    private int _live;
    private int _stopping;
    private TimeSpan _timeBelow;
    private DateTimeOffset? _belowSince;
    private LowestPoint? _lowestAt;
    private int? _lowest;
    private int? _lastDesired;
    private bool _hasHadCount;
    private GroupCourse? _course;

    public GroupKey Key => key;

    public GroupShortages Shortages { get; } = new(key);

    /// <summary>Gets the number of running allocations. One that was told to stop does not count: it takes no more work.</summary>
    public int Running { get; private set; }

    /// <summary>Gets or sets whether the group has reached its full count. Its extremes are recorded only from then on.</summary>
    public bool IsWatched { get; set; }

    /// <summary>Gets or sets the count of a service's group. Other groups need their live allocations and their lost work.</summary>
    public int? Desired { get; set; }

    /// <summary>Gets or sets the number up to which Nomad replaces lost work: the count, or 0 if the job is stopped or dead.</summary>
    public long Limit { get; set; }

    /// <summary>Gets or sets the node on which an allocation was stopped or has ended last.</summary>
    public string LastNode { get; set; } = "";

    /// <summary>Gets the course since the history has first seen the group, or since <see cref="TakeBaseline"/>.</summary>
    public GroupCourse Course => _course ?? GroupCourse.Start(Running + _stopping);

    /// <summary>Gets or sets whether a stored job has the group.</summary>
    public bool IsInJob { get; set; }

    /// <summary>Gets or sets the group's place among those that can be dropped, or null while it is in use.</summary>
    public LinkedListNode<GroupHistory>? Removal { get; set; }

    public bool IsUnused => !IsInJob && Running + _stopping + _live == 0 && Count == 0;

    private int Count => Desired ?? _live + _lost.Count;

    /// <param name="sign">1 to count the allocation, or -1 to take it back.</param>
    public void Add(Allocation alloc, int sign)
    {
        var running = alloc.ClientStatus == AllocClientStatus.Running ? sign : 0;
        Running += alloc.IsServerTerminal ? 0 : running;
        _stopping += alloc.IsServerTerminal ? running : 0;
        _live += alloc.IsTerminal ? 0 : sign;
    }

    /// <summary>Counts a lost batch allocation as missing, until <see cref="Replace"/> gets one with its name.</summary>
    public void AwaitReplacement(Allocation lost) => _lost.Add(NameIndex.Of(lost.Name));

    public void Replace(Allocation placed) => _lost.Remove(NameIndex.Of(placed.Name));

    /// <summary>Records the numbers after a whole write.</summary>
    /// <param name="before">The state before the write.</param>
    public void Observe(ulong index, DateTimeOffset time, NodePeaks drains, Snapshot before)
    {
        // Nomad: after a job was scaled down, the lowest free indexes are filled.
        while (_lost.Count > 0 && _live + _lost.Count > Limit)
        {
            _lost.Remove(_lost.Max);
        }

        var scaling = Desired > _lastDesired ? new Scaling(_lastDesired.Value, Desired.Value) : null;
        _lastDesired = Desired;
        _course = Course.Continue(Running + _stopping, time);
        _hasHadCount |= Count > 0;
        IsWatched |= Count > 0 && Running >= Count;
        if (!IsWatched)
        {
            return;
        }

        _timeBelow = TimeBelow(time);
        _belowSince = Running < Count ? time : null;
        if (_lowest is null || Running < _lowest)
        {
            _lowestAt = new LowestPoint(index, time, _lowest is null ? "" : LastNode, drains.OpenStarts(), Shortages.Causes);
            _lowest = Running;
        }

        if (Running < Count)
        {
            Shortages.Continue(index, time, Running, Count, scaling, before);
            return;
        }

        Shortages.End(time, Count, before);
        // Only a service has a fixed count. For other jobs, the count falls with each allocation that ends, so the missing allocations are
        // kept.
        if (Desired is not null)
        {
            Shortages.ForgetMissing();
        }
    }

    /// <summary>Begins the course again with the present number.</summary>
    public void TakeBaseline() => _course = GroupCourse.Start(Running + _stopping);

    /// <summary>Forgets the allocations and the job, and keeps the extremes.</summary>
    /// <param name="previous">The state that another one replaces.</param>
    /// <param name="end">The time at which that state has ended.</param>
    public void Forget(Snapshot previous, DateTimeOffset end)
    {
        _timeBelow = TimeBelow(end);
        _belowSince = null;
        Running = 0;
        _stopping = 0;
        _live = 0;
        IsWatched = false;
        IsInJob = false;
        Desired = null;
        _lastDesired = null;
        Limit = 0;
        LastNode = "";
        _lost.Clear();
        Shortages.CutOff(end, previous);
        Shortages.ForgetMissing();
    }

    public GroupView ToView(DateTimeOffset now, Snapshot state) =>
        new(key.Namespace, key.JobID, key.TaskGroup, Count, Running, _lowest, _lowestAt, DurationText.Of(TimeBelow(now)))
        {
            Course = Course.Continue(Course.Running, now),
            Below = TimeBelow(now),
            IsWatched = IsWatched,
            IsIdle = !_hasHadCount,
            Worst = Shortages.Worst(now, state),
        };

    // A restore can set a manual clock back.
    private TimeSpan TimeBelow(DateTimeOffset now) => _timeBelow + (now > _belowSince ? now - _belowSince.Value : TimeSpan.Zero);
}

internal sealed record GroupKey(string Namespace, string JobID, string TaskGroup)
{
    public static GroupKey Of(Allocation alloc) => new(alloc.Namespace, alloc.JobID, alloc.TaskGroup);
}

/// <summary>A task group in the history.</summary>
/// <param name="Namespace">The job's namespace.</param>
/// <param name="JobID">The job's ID.</param>
/// <param name="TaskGroup">The group's name.</param>
/// <param name="Count">The number of allocations that should run.</param>
/// <param name="Running">The number that run.</param>
/// <param name="Lowest">The fewest that ran since the first time that all were running; null if they never were.</param>
/// <param name="LowestAt">The first time at which so few ran.</param>
/// <param name="TimeBelow">For how long fewer ran than should, since the first time that all were running.</param>
internal sealed record GroupView(
    string Namespace, string JobID, string TaskGroup, int Count, int Running, int? Lowest, LowestPoint? LowestAt, string TimeBelow)
{
    internal GroupCourse Course { get; init; }

    internal TimeSpan Below { get; init; }

    internal bool IsWatched { get; init; }

    /// <summary>Gets whether the count has always been 0.</summary>
    internal bool IsIdle { get; init; }

    internal WorstShortages Worst { get; init; } = WorstShortages.None;

    /// <summary>The three longest times in which fewer ran than should, longest first, and then the deepest if it is another.</summary>
    public IReadOnlyList<Shortage> Shortages => Worst.ToView();

    /// <summary>The number of such times that Shortages leaves out. Of equal ones, it keeps the newest.</summary>
    public int DroppedShortages => Worst.Dropped;
}

/// <summary>The first time at which the fewest allocations of a group ran.</summary>
/// <param name="Index">The index of the write.</param>
/// <param name="Time">The time of the write.</param>
/// <param name="Node">The name of the node on which an allocation stopped with it; empty if the number never fell.</param>
/// <param name="Drains">The starts of up to 20 drains that were open.</param>
/// <param name="Causes">Up to 20 changes that stopped the missing allocations: starts and ends of drains, and losses of nodes.</param>
internal sealed record LowestPoint(
    ulong Index, DateTimeOffset Time, string Node, IReadOnlyList<HistoryChange> Drains, IReadOnlyList<HistoryChange> Causes);
