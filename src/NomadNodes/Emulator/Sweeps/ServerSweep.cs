using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>
/// One run of a sweep, for all clusters of a server: the planned failure, and the points that requests have reached. It outlives resets,
/// restarts and removed clusters. This type is thread-safe.
/// </summary>
internal sealed class ServerSweep
{
    /// <summary>The most names that the declared points of a run can have.</summary>
    public const int MaxDeclaredNames = 100;

    private const int MaxInjections = 100;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<RequestShape, SeenShape> _shapes = [];
    private readonly HashSet<ClockMode> _clocks = [];
    private readonly HashSet<SweepPoint> _pointsThatCanCrash = [];
    private readonly List<SweepInjection> _injections = [];
    private volatile PlannedRun? _planned;
    private SweepPoint? _plannedPoint;
    private long _steps;
    private bool _mayHaveRealTimers;

    public ServerSweep() => Crash = new ServiceCrash(Crashes);

    /// <summary>Gets whether a run has begun, with or without a failure.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Gets the planned failure, or null.</summary>
    public PlannedRun? Planned => _planned;

    /// <summary>Gets whether the planned failure takes real time.</summary>
    public bool IsRealTime { get; private set; }

    /// <summary>Gets or sets whether the default points have the first read of each shape after the first write: a wait loop.</summary>
    public bool ListsReadsAfterWrite { get; set; }

    /// <summary>Gets or sets whether a cluster gets a crash only after a step with <c>CanRestart</c>.</summary>
    public bool CrashNeedsFixture { get; set; }

    /// <summary>Gets or sets what keeps the results of a script's checks, or null if they are not needed.</summary>
    public SentChecks? Checks { get; set; }

    /// <summary>Gets whether a request of a service has reached a point in this run.</summary>
    public bool HasPoints
    {
        get
        {
            lock (_lock)
            {
                return _shapes.Keys.Any(shape => !shape.IsDeclared);
            }
        }
    }

    /// <summary>Gets whether the planned point was reached, but only in clusters whose service cannot be started again.</summary>
    public bool LacksRestartableService
    {
        get
        {
            lock (_lock)
            {
                return _plannedPoint is { } point
                    && _shapes.GetValueOrDefault(point.Shape)?.Count >= point.Nth
                    && !_pointsThatCanCrash.Contains(point);
            }
        }
    }

    /// <summary>Gets the crash of the service that uses the whole server.</summary>
    public ServiceCrash Crash { get; }

    public CrashTally Crashes { get; } = new();

    public FailedClusters FailedClusters { get; } = new();

    /// <summary>Begins a run, and forgets the earlier one.</summary>
    /// <param name="run">The failure, or null for a clean run.</param>
    public void Plan(PlannedRun? run, bool isRealTime)
    {
        lock (_lock)
        {
            HasBegun = true;
            IsRealTime = isRealTime;
            _planned = run;
            _plannedPoint = run?.Point;
            FailedClusters.Clear();
            _shapes.Clear();
            _clocks.Clear();
            _pointsThatCanCrash.Clear();
            _injections.Clear();
            _steps = 0;
            _mayHaveRealTimers = false;
        }

        Crash.End();
        Crashes.Clear();
    }

    /// <summary>Lets no further request get the failure, and keeps what was seen.</summary>
    public void EndPlan()
    {
        IsRealTime = false;
        _planned = null;
    }

    public bool HasRoomFor(RequestShape declared)
    {
        lock (_lock)
        {
            return _shapes.ContainsKey(declared) || _shapes.Keys.Count(shape => shape.IsDeclared) < MaxDeclaredNames;
        }
    }

    public void NotePoint(SweepPoint point, bool isWrite, ClockMode clock, bool allTimersFollowClock, bool canCrash)
    {
        lock (_lock)
        {
            var known = _shapes.GetValueOrDefault(point.Shape);
            var followsWrite = ListsReadsAfterWrite && !isWrite && _shapes.Any(seen => seen.Value.IsWrite && !seen.Key.IsDeclared);
            var afterWrite = known?.FirstAfterWrite ?? (followsWrite ? point.Nth : null);
            var rounds = (known?.Rounds ?? 0) + (point.Nth == 1 ? 1 : 0);
            _shapes[point.Shape] = new SeenShape(Math.Max(known?.Count ?? 0, point.Nth), rounds, isWrite, afterWrite);
            _clocks.Add(clock);
            _mayHaveRealTimers |= !allTimersFollowClock;
            if (canCrash)
            {
                _pointsThatCanCrash.Add(point);
            }
        }
    }

    public void NoteStep() => Interlocked.Increment(ref _steps);

    public void NoteInjection(SweepInjection injection)
    {
        lock (_lock)
        {
            // Up to its failure, a run is like the clean run. So an earlier response says nothing about the failure.
            if (_injections.Count == 0)
            {
                Checks?.Clear();
            }

            if (_injections.Count < MaxInjections)
            {
                _injections.Add(injection);
            }
        }
    }

    /// <param name="failures">The failures for which runs are listed.</param>
    /// <param name="depth">The number of points of each shape, or null for two writes and one read.</param>
    /// <param name="asked">Gives the story if no cluster has got the failure.</param>
    /// <param name="mistakes">The warnings and hints of the server.</param>
    public SweepView View(IReadOnlyList<SweepFailure> failures, int? depth, RunStory asked, WarningLists mistakes)
    {
        var story = FailedClusters.ReadStory() ?? asked.Write();
        return ViewOfPoints(failures, depth, story) with
        {
            Course = FailedClusters.ReadCourse(),
            Mistakes = [.. ViewOf(mistakes.Warnings, "warning"), .. ViewOf(mistakes.Hints, "hint")],
        };
    }

    // A subject is not meant to be shown: it can hold a client's text. The runs of a sweep share a process, and so its hash codes.
    private static IEnumerable<SweepMistake> ViewOf(WarningList list, string level) =>
        list.Read().Select(one => new SweepMistake(level, one.Kind, one.Subject.GetHashCode(StringComparison.Ordinal), one.Text));

    private SweepView ViewOfPoints(IReadOnlyList<SweepFailure> failures, int? depth, string story)
    {
        lock (_lock)
        {
            var points =
                from seen in _shapes
                from nth in Enumerable.Range(1, seen.Value.Count)
                let point = new SweepPoint(seen.Key, nth)
                where point == _plannedPoint || (depth is null ? seen.Value.IsDefault(nth) : nth <= depth)
                let possible = failures.Where(failure => failure.AppliesTo(seen.Key, seen.Value.IsWrite))
                    .Where(failure => !failure.IsCrash || _pointsThatCanCrash.Contains(point))
                select new PointView(point.ToString(), [.. possible.Select(failure => new PlannedRun(point, failure).ToString())]);
            return new SweepView(
                [.. points],
                _planned?.ToString(),
                [.. _injections],
                [.. _clocks.Order().Select(clock => clock.ToString().ToLowerInvariant())],
                Volatile.Read(ref _steps),
                story)
            {
                Rounds = _shapes.Values.Select(seen => seen.Rounds).DefaultIfEmpty().Max(),
                AllTimersFollowClock = !_mayHaveRealTimers,
            };
        }
    }

    /// <param name="Count">The highest number of requests that a cluster has counted.</param>
    /// <param name="FirstAfterWrite">The number of the read for <see cref="ListsReadsAfterWrite"/>, or null.</param>
    /// <param name="Rounds">How often a count has begun.</param>
    private sealed record SeenShape(int Count, int Rounds, bool IsWrite, int? FirstAfterWrite)
    {
        public bool IsDefault(int nth) => nth <= (IsWrite ? 2 : 1) || nth == FirstAfterWrite;
    }
}
