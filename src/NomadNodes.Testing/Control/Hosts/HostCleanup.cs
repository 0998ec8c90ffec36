using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Stops and disposes a host after a crash or a run. Both are code of the service, which can block or never end, so they run on the thread
/// pool. Their exceptions are no findings. This type is thread-safe.
/// </summary>
internal sealed class HostCleanup
{
    private static readonly TimeSpan LongestStep = TimeSpan.FromSeconds(1);

    private readonly HostStop _stop;
    private readonly HostWorkers _workers;
    private readonly Lazy<Task> _disposal;
    private readonly Task _cleanup;
    private readonly TaskCompletionSource _abandoned = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Begins the cleanup.</summary>
    public HostCleanup(IHost host, HostStop stop, HostWorkers workers)
    {
        _stop = stop;
        _workers = workers;
        _disposal = new Lazy<Task>(() => Task.Run(() => DisposeAsync(host)));
        _cleanup = StopAndDisposeAsync();
    }

    /// <summary>Returns a task that completes when the cleanup is done or abandoned, and the workers have ended. It never fails.</summary>
    public async Task WaitAsync()
    {
        await Task.WhenAny(_cleanup, _abandoned.Task);
        await _workers.WatchAsync();
    }

    /// <summary>Cancels what can be cancelled, and leaves the rest running. The task completes within a few seconds.</summary>
    public async Task AbandonAsync()
    {
        _stop.Cancel();
        await WaitBrieflyAsync(_cleanup);
        await WaitBrieflyAsync(_disposal.Value);
        // The disposal of a worker cancels it. That of the host can block before, and skips a worker that was added as an instance.
        var running = _workers.Started.Where(worker => !worker.ExecuteTask!.IsCompleted);
        await WaitBrieflyAsync(Task.WhenAll(running.Select(worker => Task.Run(worker.Dispose))));
        _abandoned.TrySetResult();
    }

    private static async Task WaitBrieflyAsync(Task task) =>
        await task.WaitAsync(LongestStep).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task DisposeAsync(IHost host)
    {
        _stop.Guard?.Enter();
        if (host is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync();
            return;
        }

        host.Dispose();
    }

    private async Task StopAndDisposeAsync()
    {
        await _stop.RunOnceAsync(waitsForOthers: !_stop.IsStartedHere, hold: null).ConfigureAwait(false);
        await _disposal.Value.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
