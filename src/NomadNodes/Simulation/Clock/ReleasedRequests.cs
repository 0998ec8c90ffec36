namespace NomadNodes.Simulation;

/// <summary>
/// Orders the requests that continue after a delay or a wait for a leader. While the clock stands still, they run one after another, and
/// an advance waits for them. So each has its effect at the time of its release, however far the advance goes. This type is thread-safe.
/// </summary>
internal sealed class ReleasedRequests(SimulatedClock clock, SimulationLoop loop)
{
    private Task _last = Task.CompletedTask;

    /// <summary>Gets a task that completes when all requests that were released so far have had their turn.</summary>
    public Task Done => Volatile.Read(ref _last);

    /// <summary>Adds a request, which must wait for its turn to begin, and dispose it after its effect.</summary>
    public RequestTurn Add()
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var begun = clock.StandsStill ? BeginAfterAsync(Interlocked.Exchange(ref _last, ended.Task)) : Task.CompletedTask;
        return new RequestTurn(begun, ended);
    }

    private async Task BeginAfterAsync(Task previous)
    {
        await previous;
        // The simulation logs its own failures.
        await loop.SettleAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}

/// <summary>The turn of a released request. It can be disposed more than once.</summary>
internal sealed class RequestTurn(Task begun, TaskCompletionSource ended) : IDisposable
{
    public Task Begun => begun;

    public void Dispose() => ended.TrySetResult();
}
