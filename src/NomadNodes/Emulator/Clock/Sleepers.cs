using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Clock;

/// <summary>The threads of the service under test that sleep on the cluster's clock. This type is thread-safe.</summary>
internal sealed class Sleepers(SimulatedClock clock, OpenRequests requests, LoopWarnings loops) : IStatefulService
{
    private readonly Lock _lock = new();
    private readonly HashSet<TaskCompletionSource<bool>> _sleeping = [];
    private volatile bool _hasSlept;
    private volatile bool _wasLastCutShort;
    private long _begun;

    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _sleeping.Count;
            }
        }
    }

    public long Begun => Volatile.Read(ref _begun);

    /// <summary>Gets whether a sleep is in progress, or the last one has ended before its time.</summary>
    public bool HasUnfinishedSleep => Count > 0 || _wasLastCutShort;

    /// <summary>Gets whether the service has slept since the last reset.</summary>
    public bool HasSlept => _hasSlept;

    /// <summary>Returns true when the span has passed, or false at a reset.</summary>
    public async Task<bool> SleepAsync(TimeSpan span, CancellationToken cancellation)
    {
        var end = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        DueEntry timer;
        // The sleep is a request in progress until its timer is set, and again from the moment at which it is due.
        requests.Begin();
        lock (_lock)
        {
            _hasSlept = true;
            _begun++;
            _sleeping.Add(end);
            timer = clock.Schedule(span, () => Wake(end, hasPassed: true));
        }

        try
        {
            var hasPassed = await end.Task.WaitAsync(cancellation);
            // A sleep that the service abandons was only a timeout. The time that it has lasted can still be a pause.
            loops.NotePause();
            return hasPassed;
        }
        finally
        {
            timer.Dispose();
            Wake(end, hasPassed: false);
            requests.EndSleep();
        }
    }

    /// <summary>A reset ends the sleeps of the earlier test. After a restore, each has the same time left.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Kind is not ReplacementKind.Reset)
        {
            return;
        }

        lock (_lock)
        {
            _hasSlept = false;
            _sleeping.ToList().ForEach(end => Wake(end, hasPassed: false));
            _wasLastCutShort = false;
        }
    }

    private void Wake(TaskCompletionSource<bool> end, bool hasPassed)
    {
        lock (_lock)
        {
            if (_sleeping.Remove(end))
            {
                _wasLastCutShort = !hasPassed;
                end.SetResult(hasPassed);
            }
        }
    }
}
