using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The requests that wait for a leader, on the cluster's clock. This type is thread-safe.</summary>
internal sealed class HeldRequests(SimulatedClock clock, CurrentCondition condition)
{
    private readonly Lock _lock = new();
    private readonly HashSet<TaskCompletionSource<bool>> _held = [];
    private bool _isEnded;

    /// <summary>Gets the number of waiting requests.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _held.Count(outcome => !outcome.Task.IsCompleted);
            }
        }
    }

    /// <summary>Returns true when a leader responds, and false if the time has come or the client has left before.</summary>
    /// <param name="until">The timestamp at which the wait ends.</param>
    public async Task<bool> WaitForLeaderAsync(TimeSpan until, CancellationToken gone)
    {
        // The first event sets the result, so it is the same however far one advance moves the clock.
        var outcome = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = clock.ScheduleAt(until.Ticks, () => outcome.TrySetResult(false));
        lock (_lock)
        {
            if (_isEnded || condition.Phase is LeaderPhase.Serving)
            {
                return !_isEnded;
            }

            _held.Add(outcome);
        }

        await using var left = gone.Register(() => outcome.TrySetResult(false));
        var hasLeader = await outcome.Task;
        lock (_lock)
        {
            _held.Remove(outcome);
        }

        return hasLeader;
    }

    /// <summary>Lets all requests continue, because a leader responds.</summary>
    public void Release() => Complete(hasLeader: true);

    /// <summary>Ends all waits without a leader, so that no held write takes effect.</summary>
    public void Fail() => Complete(hasLeader: false);

    /// <summary>Ends all waits and prevents new ones, because the server is stopping.</summary>
    public void End()
    {
        lock (_lock)
        {
            _isEnded = true;
            Fail();
        }
    }

    private void Complete(bool hasLeader)
    {
        lock (_lock)
        {
            foreach (var outcome in _held)
            {
                outcome.TrySetResult(hasLeader);
            }
        }
    }
}
