using System.Numerics;

namespace NomadNodes.Cli;

/// <summary>
/// Gives unused memory back to the system while the server is idle. .NET collects garbage when something allocates, so without this the
/// memory of large requests would stay with the process until the next ones.
/// </summary>
internal sealed class IdleMemory : IDisposable
{
    /// <summary>The interval of the checks.</summary>
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    // An idle server allocates far less in an interval.
    private const long Busy = 16 * 1024 * 1024;
    private const long Large = 88 * 1024 * 1024;

    // Pools release their buffers gradually, so collections continue for about 20 minutes.
    private const int LastCollection = 128;

    private readonly Func<(long Allocated, long Resident)> _read;
    private readonly Action _collect;
    private readonly ITimer _timer;
    private long _allocated;
    private int _idleIntervals = LastCollection;

    public IdleMemory(TimeProvider time)
        : this(time, static () => (GC.GetTotalAllocatedBytes(), Environment.WorkingSet), Collect)
    {
    }

    /// <param name="time">The real time.</param>
    /// <param name="read">Returns how many bytes the process has allocated since its start, and how many it has now.</param>
    /// <param name="collect">Collects all garbage.</param>
    internal IdleMemory(TimeProvider time, Func<(long Allocated, long Resident)> read, Action collect)
    {
        (_read, _collect) = (read, collect);
        _timer = time.CreateTimer(static memory => ((IdleMemory)memory!).Check(), this, Interval, Interval);
    }

    public void Dispose() => _timer.Dispose();

    private static void Collect() => GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

    private void Check()
    {
        var (allocated, resident) = _read();
        var isBusy = allocated - _allocated > Busy;
        _allocated = allocated;
        if (isBusy)
        {
            _idleIntervals = 0;
        }
        else if (_idleIntervals < LastCollection && BitOperations.IsPow2(++_idleIntervals) && resident > Large)
        {
            // After 1, 2, 4 … idle intervals, because there is less and less to collect.
            _collect();
        }
    }
}
