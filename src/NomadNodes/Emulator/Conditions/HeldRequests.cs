using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The requests that wait for a leader, on the cluster's clock. This type is thread-safe.</summary>
internal sealed class HeldRequests(SimulatedClock clock, CurrentCondition condition, ReleasedRequests released)
{
    private readonly Lock _lock = new();
    private readonly LinkedList<HeldRequest> _held = [];
    private bool _isEnded;

    /// <summary>Gets the number of waiting requests.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _held.Count;
            }
        }
    }

    /// <summary>Counts the requests that still wait although their clients have left.</summary>
    public int CountAbandoned()
    {
        lock (_lock)
        {
            return _held.Count(request => request.Abandoned.IsCancellationRequested);
        }
    }

    /// <summary>Waits until a leader responds, the time has come or the client has left, and then for the turn of the request.</summary>
    /// <param name="until">The timestamp at which the wait ends.</param>
    /// <param name="outlivesClient">Whether the wait goes on after the client has left.</param>
    public async Task<HoldEnd> WaitForLeaderAsync(TimeSpan until, bool outlivesClient, CancellationToken gone)
    {
        var request = new LinkedListNode<HeldRequest>(new HeldRequest(outlivesClient ? gone : default));
        DueEntry timer;
        lock (_lock)
        {
            _held.AddLast(request);
            // The first event decides, so the result is the same however far one advance moves the clock.
            timer = clock.ScheduleAt(until.Ticks, () => Complete(request, hasLeader: false));
            if (_isEnded || condition.Phase is LeaderPhase.Serving)
            {
                Complete(request, hasLeader: !_isEnded);
            }
        }

        using (timer)
        {
            await using var left = outlivesClient ? default : gone.Register(() => Complete(request, hasLeader: false));
            var release = await request.Value.End.Task;
            await release.Turn.Begun;
            return release;
        }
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
            while (_held.First is { } oldest)
            {
                Complete(oldest, hasLeader);
            }
        }
    }

    private void Complete(LinkedListNode<HeldRequest> request, bool hasLeader)
    {
        lock (_lock)
        {
            if (request.List is not null)
            {
                _held.Remove(request);
                request.Value.End.SetResult(new HoldEnd(hasLeader, released.Add()));
            }
        }
    }

    /// <param name="Abandoned">A token that is cancelled if the client leaves and the wait goes on.</param>
    private sealed record HeldRequest(CancellationToken Abandoned)
    {
        public TaskCompletionSource<HoldEnd> End { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

/// <summary>The end of a wait for a leader.</summary>
/// <param name="Turn">The turn of the request, which it must dispose.</param>
internal sealed record HoldEnd(bool HasLeader, RequestTurn Turn);
