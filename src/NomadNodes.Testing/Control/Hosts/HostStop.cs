using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>Stops a host once, unless other code does so. This type is thread-safe.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The token source has no timer, and a stop can outlive every owner.")]
internal sealed class HostStop
{
    // Code that has started a host can also stop it, and the framework does not show whether it will. That code gets this many waits to
    // begin. They are counted, and not timed, so that a busy machine gives it longer.
    private const int WaitsForAnotherStop = 50;

    // An entry point stops its host, within the 30 s that a host gives its services by default.
    private const int WaitsForAnEntryPoint = 3000;

    private static readonly TimeSpan OneWait = TimeSpan.FromMilliseconds(10);

    // At its ShutdownTimeout, a host only cancels the token of its services. They get this long to react.
    private static readonly TimeSpan TimeToObey = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly IHost _host;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly HostOptions _options;
    private readonly HostEvents _events;
    private readonly CancellationTokenSource _cancellation = new();
    private readonly TaskCompletionSource<Exception?> _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isCalledHere;
    private Task? _stop;

    public HostStop(IHost host, IHostApplicationLifetime lifetime, HostOptions options, HostEvents events)
    {
        _host = host;
        _lifetime = lifetime;
        _options = options;
        _events = events;
        lifetime.ApplicationStopped.Register(() =>
        {
            // A call of this class has yet to return its exception.
            if (!_isCalledHere)
            {
                _over.TrySetResult(null);
            }
        });
    }

    /// <summary>Gets or sets whether the fixture has started the host.</summary>
    public bool IsStartedHere { get; set; }

    /// <summary>Gets or sets what keeps the stop and the disposal from the cluster of the shell, or null.</summary>
    public AddressGuard? Guard { get; set; }

    /// <summary>Gets or sets whether the program's entry point runs the host, as in a WebApplicationFactory.</summary>
    public bool HasEntryPoint { get; set; }

    /// <summary>
    /// Gets a task that completes when the host has stopped, or has overrun its <c>ShutdownTimeout</c>. Its result is the exception that
    /// <c>IHost.RunAsync</c> would throw, or null.
    /// </summary>
    public Task<Exception?> Over => _over.Task;

    /// <summary>Gets the real time from the begin of the stop until it is over at the latest, or null if it has no limit.</summary>
    public TimeSpan? Limit => _options.ShutdownTimeout is var timeout && timeout >= TimeSpan.Zero && timeout < TimeSpan.FromDays(1)
        ? timeout + TimeToObey
        : null;

    private bool IsStopped => _lifetime.ApplicationStopped.IsCancellationRequested;

    /// <summary>Begins the stop on the thread pool, unless it has begun. The task completes with the stop, and never fails.</summary>
    /// <param name="waitsForOthers">Whether other code may be about to stop the host.</param>
    /// <param name="hold">Holds the clock during that wait, or is null.</param>
    public Task RunOnceAsync(bool waitsForOthers, Func<IDisposable>? hold)
    {
        lock (_lock)
        {
            if (_stop is null)
            {
                var held = IsStopped ? null : hold?.Invoke();
                _stop = Task.Run(() => RunAsync(waitsForOthers, held));
            }

            return _stop;
        }
    }

    /// <summary>Cancels the token that the services get for their stop.</summary>
    public void Cancel() => _ = _cancellation.CancelAsync();

    private async Task RunAsync(bool waitsForOthers, IDisposable? held)
    {
        using (held)
        {
            // A second call would wait for the callbacks of the first one, which can wait for the clock.
            if (!_lifetime.ApplicationStopping.IsCancellationRequested)
            {
                _lifetime.StopApplication();
            }

            await WaitForStopAsync(waitsForOthers ? WaitsForAnotherStop : 0);
        }

        var stop = Task.Run(() => StopAsync(waitsForOthers));
        await stop.WaitAsync(Limit ?? Timeout.InfiniteTimeSpan).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _over.TrySetResult(null);
        await stop;
    }

    private async Task StopAsync(bool waitsForOthers)
    {
        // An entry point whose start has failed or was cancelled only disposes its host.
        var isRun = HasEntryPoint && waitsForOthers && _lifetime.ApplicationStarted.IsCancellationRequested;
        await WaitForStopAsync(isRun ? WaitsForAnEntryPoint : 0);
        if (IsStopped || _events.Stops > 0)
        {
            await Task.Delay(Timeout.Infinite, _lifetime.ApplicationStopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        try
        {
            _isCalledHere = true;
            Guard?.Enter();
            await _host.StopAsync(_cancellation.Token);
        }
        catch (Exception error)
        {
            // A service need not bear a second stop. Without events, only a host that the fixture has started is sure to have had none.
            var isOnlyStop = _events.Stops == 1 || (_events.Stops == 0 && IsStartedHere);
            _over.TrySetResult(isOnlyStop ? error : null);
        }
    }

    private async Task WaitForStopAsync(int mostWaits)
    {
        for (var waits = 0; waits < mostWaits && !IsStopped; waits++)
        {
            await Task.Delay(OneWait);
        }
    }
}
