using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Faults;

/// <summary>
/// The requests that a fault rule delays on the cluster's clock. For a test that does not move that clock, a delay also ends after the same
/// span of real time without steps. This type is thread-safe.
/// </summary>
internal sealed class DelayedRequests(SimulatedClock clock, TimeWithoutSteps withoutSteps, ReleasedRequests released)
{
    // While a test takes steps, the rest of a short delay would otherwise be checked without a pause.
    private static readonly TimeSpan ShortestWait = TimeSpan.FromMilliseconds(5);

    private readonly Lock _lock = new();
    private readonly Dictionary<AppliedFault, TaskCompletionSource<RequestTurn?>> _delayed = [];

    /// <summary>Gets the number of requests that wait for the clock.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _delayed.Keys.Count(fault => !fault.Removed.IsCompleted);
            }
        }
    }

    /// <summary>Waits until the delay is over, the rule is removed or the client has left.</summary>
    /// <param name="fault">The rule that applies to the request.</param>
    /// <param name="delay">The length of the delay.</param>
    /// <param name="start">The timestamp of the cluster's clock from which the delay counts.</param>
    /// <param name="gone">A token that is cancelled if the client closes the connection.</param>
    /// <returns>The turn of the request if the cluster's clock has ended the delay; otherwise null. The caller must dispose it.</returns>
    public async Task<RequestTurn?> WaitAsync(AppliedFault fault, TimeSpan delay, TimeSpan start, CancellationToken gone)
    {
        var end = new TaskCompletionSource<RequestTurn?>(TaskCreationOptions.RunContinuationsAsynchronously);
        DueEntry timer;
        lock (_lock)
        {
            _delayed.Add(fault, end);
            timer = clock.ScheduleAt((start + delay).Ticks, () => End(fault, isOnClock: true));
        }

        using (timer)
        {
            await WaitInRealTimeAsync(delay, Task.WhenAny(end.Task, fault.Removed), gone);
            End(fault, isOnClock: false);
        }

        var turn = await end.Task;
        if (turn is not null)
        {
            await turn.Begun;
        }

        return turn;
    }

    private async Task WaitInRealTimeAsync(TimeSpan delay, Task earlierEnd, CancellationToken gone)
    {
        var until = withoutSteps.Elapsed + delay;
        var left = delay;
        while ((left > TimeSpan.Zero || clock.IsAdvancing) && !earlierEnd.IsCompleted && !gone.IsCancellationRequested)
        {
            var wait = left > ShortestWait ? left : ShortestWait;
            await earlierEnd.WaitAsync(wait, clock.Real, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            left = until - withoutSteps.Elapsed;
        }
    }

    // With a turn, the request has its effect at the end of its delay, however far the advance goes.
    private void End(AppliedFault fault, bool isOnClock)
    {
        lock (_lock)
        {
            if (_delayed.Remove(fault, out var end))
            {
                end.SetResult(isOnClock ? released.Add() : null);
            }
        }
    }
}
