using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Watches the background services of a host for a failure. It keeps their tasks, so their exceptions outlive the disposal of the host.
/// This type is thread-safe.
/// </summary>
internal sealed class HostWorkers(KnownHost host, HostOptions options, HostEvents events)
{
    private readonly Lock _lock = new();
    private readonly HostedServices _services = host.HostedServices;
    private readonly IHostApplicationLifetime _lifetime = host.Lifetime;
    private readonly Dictionary<Task, Task> _verdicts = [];
    private readonly ConcurrentQueue<Task> _returned = [];
    private readonly TaskCompletionSource<Task> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly bool _stopsTheHost = options.BackgroundServiceExceptionBehavior is BackgroundServiceExceptionBehavior.StopHost;
    private volatile bool _isInChargeSinceTheStart;
    private volatile bool _isHandedBack;

    /// <summary>Gets a task whose result is the first worker that has failed.</summary>
    public Task<Task> Failed => _failed.Task;

    /// <inheritdoc cref="HostedServices.StartedWorkers"/>
    public IEnumerable<BackgroundService> Started => _services.StartedWorkers;

    /// <summary>Gets the workers that have returned by themselves, and not because the host was stopped or disposed.</summary>
    public IEnumerable<BackgroundService> Returned => Started.Where(worker => _returned.Contains(worker.ExecuteTask));

    /// <summary>Gets whether the user has added a hosted service that is no worker.</summary>
    public bool HasOtherServices => _services.OtherServices > 0;

    /// <summary>
    /// Stops the host after the failure of a worker in place of the framework. After the framework's stop, a worker that a timeout has
    /// cancelled would look like one that the stop has cancelled.
    /// </summary>
    /// <param name="isBeforeTheStart">Whether no worker can have run yet.</param>
    public void TakeCharge(bool isBeforeTheStart = false)
    {
        options.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore;
        _isHandedBack = false;
        if (isBeforeTheStart)
        {
            _isInChargeSinceTheStart = true;
        }
    }

    /// <summary>Lets the framework report a later failure, which it throws from the stop of the host.</summary>
    public void HandBack()
    {
        // The framework may have yet to see a failure that the run reports, and would then throw it a second time.
        if (_stopsTheHost && !Failed.IsCompleted)
        {
            _isHandedBack = true;
            options.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.StopHost;
        }
    }

    /// <summary>Finds a worker that the host has yet to start, or that it starts as another instance.</summary>
    public BackgroundService? FindUnstarted()
    {
        _services.Resolve();
        var idle = _services.Workers.Where(worker => worker.ExecuteTask is null).ToList();
        if (idle.Count == 0 || !_lifetime.ApplicationStarted.IsCancellationRequested)
        {
            return idle.FirstOrDefault();
        }

        // The container creates a transient service anew, so the instance that runs is out of reach.
        return _services.TryFind() is { } again ? idle.Find(worker => !again.Contains(worker)) : null;
    }

    /// <summary>Watches the workers that have been started. The task completes when all are judged, and never fails.</summary>
    public Task WatchAsync()
    {
        _services.TryResolve();
        lock (_lock)
        {
            foreach (var work in Started.Select(worker => worker.ExecuteTask!).Where(work => !_verdicts.ContainsKey(work)))
            {
                var hasEndedUnseen = work.IsCompleted && !_isInChargeSinceTheStart;
                // The verdict depends on the state of the host at the moment when the worker ends.
                _verdicts[work] = work.ContinueWith(
                    ended => Judge(ended, hasEndedUnseen),
                    CancellationToken.None,
                    TaskContinuationOptions.ExecuteSynchronously,
                    TaskScheduler.Default);
            }

            return Task.WhenAll(_verdicts.Values);
        }
    }

    /// <summary>Returns a task that completes when the workers that have ended so far are judged.</summary>
    public Task JudgeEndedAsync()
    {
        lock (_lock)
        {
            return Task.WhenAll(_verdicts.Where(verdict => verdict.Key.IsCompleted).Select(verdict => verdict.Value));
        }
    }

    private static CancellationToken TokenOf(Task cancelled)
    {
        try
        {
            cancelled.GetAwaiter().GetResult();
            return CancellationToken.None;
        }
        catch (OperationCanceledException error)
        {
            return error.CancellationToken;
        }
    }

    // A disposal cancels the workers without a stop.
    private bool IsHostRunning() => !host.IsDisposed && !_lifetime.ApplicationStopping.IsCancellationRequested;

    private void Judge(Task work, bool hasEndedUnseen)
    {
        if (work.IsCompletedSuccessfully && IsHostRunning())
        {
            _returned.Enqueue(work);
        }

        if (work.IsCompletedSuccessfully || (work.IsCanceled && IsCancelledByTheStop(work, hasEndedUnseen)))
        {
            return;
        }

        _failed.TrySetResult(work);
        if (_stopsTheHost)
        {
            // The callbacks of the stop are code of the service, which can block.
            _ = Task.Run(_lifetime.StopApplication);
        }
    }

    private bool IsCancelledByTheStop(Task work, bool hasEndedUnseen)
    {
        if (!_lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return false;
        }

        // In these two cases, the framework may have stopped the host because of this very cancellation.
        if (hasEndedUnseen)
        {
            return events.ClearsTheWorkers || TokenOf(work) == _lifetime.ApplicationStopping;
        }

        return !(_isHandedBack && events.HasSeenAFailedWorker);
    }
}
