using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>
/// One run of a sweep, for all clusters of a server: the planned failure, and the points that requests have reached. It outlives resets,
/// restarts and removed clusters. This type is thread-safe.
/// </summary>
internal sealed class ServerSweep
{
    private const int MaxInjections = 100;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<RequestShape, SeenShape> _shapes = [];
    private readonly HashSet<ClockMode> _clocks = [];
    private readonly List<SweepInjection> _injections = [];
    private volatile PlannedRun? _planned;
    private long _steps;

    /// <summary>Gets the planned failure, or null.</summary>
    public PlannedRun? Planned => _planned;

    public ServiceCrash Crash { get; } = new();

    /// <summary>Begins a run, and forgets the earlier one.</summary>
    /// <param name="run">The failure, or null for a clean run.</param>
    public void Plan(PlannedRun? run)
    {
        lock (_lock)
        {
            _planned = run;
            _shapes.Clear();
            _clocks.Clear();
            _injections.Clear();
            _steps = 0;
        }

        Crash.End();
    }

    public void NotePoint(SweepPoint point, bool isWrite, ClockMode clock)
    {
        lock (_lock)
        {
            var highest = _shapes.GetValueOrDefault(point.Shape)?.Count ?? 0;
            _shapes[point.Shape] = new SeenShape(Math.Max(highest, point.Nth), isWrite);
            _clocks.Add(clock);
        }
    }

    public void NoteStep() => Interlocked.Increment(ref _steps);

    public void NoteInjection(SweepInjection injection)
    {
        lock (_lock)
        {
            if (_injections.Count < MaxInjections)
            {
                _injections.Add(injection);
            }
        }
    }

    /// <param name="failures">The failures for which runs are listed.</param>
    /// <param name="depth">The number of points of each shape, or null for two writes and one read.</param>
    /// <param name="story">What has gone wrong in the cluster that was asked.</param>
    public SweepView View(IReadOnlyList<SweepFailure> failures, int? depth, string story)
    {
        lock (_lock)
        {
            var points =
                from seen in _shapes
                from nth in Enumerable.Range(1, Math.Min(seen.Value.Count, depth ?? (seen.Value.IsWrite ? 2 : 1)))
                let point = new SweepPoint(seen.Key, nth)
                let possible = failures.Where(failure => seen.Value.IsWrite || !failure.NeedsWrite)
                select new PointView(point.ToString(), [.. possible.Select(failure => new PlannedRun(point, failure).ToString())]);
            return new SweepView(
                [.. points],
                _planned?.ToString(),
                [.. _injections],
                [.. _clocks.Order().Select(clock => clock.ToString().ToLowerInvariant())],
                Volatile.Read(ref _steps),
                story);
        }
    }

    /// <param name="Count">The highest number of requests that a cluster has counted.</param>
    private sealed record SeenShape(int Count, bool IsWrite);
}
