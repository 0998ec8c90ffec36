using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Runs the host of a service as <c>IHost.RunAsync</c> does, for sweeps and for runs of the clock. It keeps the workers of the host, so
/// their exceptions outlive its disposal. This type is thread-safe.
/// </summary>
internal sealed class ServiceHost
{
    // Code that has started a host can also stop it, and the framework does not show whether it will. That code gets this many waits to
    // do so. They are counted, and not timed, so that a busy machine gives it longer.
    private const int WaitsForAnotherStop = 50;

    // An entry point stops its host, within the 30 s that a host gives its services by default.
    private const int WaitsForAnEntryPoint = 3000;

    private static readonly TimeSpan OneWait = TimeSpan.FromMilliseconds(10);

    // A WebApplication and the host inside it are two objects with one lifetime. Each of the three is a key.
    private static readonly ConditionalWeakTable<object, ServiceHost> Known = [];

    private readonly Lock _lock = new();
    private readonly IHost _host;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly HostOptions? _options;
    private volatile Task[] _workers = [];
    private Task? _work;
    private Task? _stop;
    private bool _isStartedHere;

    private ServiceHost(IHost host, IHostApplicationLifetime lifetime)
    {
        _host = host;
        _lifetime = lifetime;
        _options = host.Services.GetService<IOptions<HostOptions>>()?.Value;
        // Other factories, such as that of Serilog, ignore or refuse a further provider.
        (host.Services.GetService<ILoggerFactory>() as LoggerFactory)?.AddProvider(Log);
        // A worker that fails at once can end the host before its start returns.
        lifetime.ApplicationStarted.Register(KeepWorkers);
        lifetime.ApplicationStopping.Register(KeepWorkers);
    }

    public HostLog Log { get; } = new();

    public bool HasWorkers => _workers.Length > 0;

    /// <summary>Gets whether the host can work although its workers have ended, as with a timer or an endpoint.</summary>
    public bool HasUnseenWork { get; private set; } = true;

    /// <summary>Gets or sets whether the program's entry point runs the host, as in a WebApplicationFactory.</summary>
    public bool HasEntryPoint { get; set; }

    public bool IsStopping => _lifetime.ApplicationStopping.IsCancellationRequested;

    /// <summary>Gets whether <see cref="EndAsync"/> was called.</summary>
    public bool IsEnded { get; private set; }

    /// <summary>Gets the exception of a worker that has failed, or null.</summary>
    public Exception? Failure => Array.Find(_workers, worker => worker.IsFaulted)?.Exception?.InnerException;

    private bool IsStopped => _lifetime.ApplicationStopped.IsCancellationRequested;

    /// <exception cref="ObjectDisposedException">The host was disposed before the fixture has seen it.</exception>
    public static ServiceHost Of(IHost host)
    {
        ArgumentNullException.ThrowIfNull(host);
        try
        {
            return Known.GetValue(host, _ =>
            {
                var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
                return Known.GetValue(lifetime, _ => new ServiceHost(host, lifetime));
            });
        }
        catch (ObjectDisposedException error)
        {
            throw new ObjectDisposedException(
                "The host has stopped, and was disposed. A host does so if a BackgroundService fails; its log has the exception.", error);
        }
    }

    /// <summary>Starts the host, unless it has been started.</summary>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        _isStartedHere = !_lifetime.ApplicationStarted.IsCancellationRequested && !IsStopping;
        return _isStartedHere ? _host.StartAsync(cancellationToken) : Task.CompletedTask;
    }

    /// <summary>Returns a task that fails with the first worker that fails, and otherwise ends with the last one.</summary>
    /// <exception cref="ArgumentException">The host has not been started.</exception>
    public Task Join()
    {
        lock (_lock)
        {
            if (_work is null)
            {
                var services = FindWorkers();
                if (services.Find(service => service.ExecuteTask is null) is { } idle)
                {
                    throw new ArgumentException(
                        $"{idle.GetType().Name} has not been started. Add it with AddHostedService, and await StartAsync.");
                }

                _workers = [.. services.Select(service => service.ExecuteTask!)];
                HasUnseenWork = !HasWorkers || _host.Services.GetServices<IHostedService>().Any(IsOtherServiceOfUser);
            }

            return _work ??= JoinAsync(_workers);
        }
    }

    /// <summary>Lets <c>StopApplication</c> stop the host, until the result is disposed.</summary>
    /// <param name="hold">Holds the clock, so that no worker gets further time.</param>
    public CancellationTokenRegistration Supervise(Func<IDisposable> hold) =>
        _lifetime.ApplicationStopping.Register(() => _ = StopOnceAsync(waitsForOthers: true, hold));

    /// <summary>Cancels a start that other code waits for.</summary>
    public void CancelStart() => _lifetime.StopApplication();

    /// <summary>Stops and disposes the host. The task completes when all workers have ended, and never fails.</summary>
    public async Task EndAsync()
    {
        IsEnded = true;
        // A process that has crashed logs nothing.
        Log.Dispose();
        // A host stops its workers one after the other, but a crash ends all at once.
        _options?.ServicesStopConcurrently = true;
        await StopOnceAsync(waitsForOthers: !_isStartedHere, hold: null);
        await Task.WhenAll(_workers).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await DisposeHostAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static bool IsOtherServiceOfUser(IHostedService service) =>
        service is not BackgroundService && service.GetType().Namespace?.StartsWith("Microsoft.", StringComparison.Ordinal) is not true;

    private List<BackgroundService> FindWorkers() => [.. _host.Services.GetServices<IHostedService>().OfType<BackgroundService>()];

    private void KeepWorkers()
    {
        lock (_lock)
        {
            try
            {
                if (_work is null)
                {
                    _workers = [.. FindWorkers().Select(service => service.ExecuteTask).OfType<Task>()];
                    _ = Join();
                }
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                // The start of the host, or the next call of Join, reports this.
            }
        }
    }

    private async Task JoinAsync(Task[] workers)
    {
        // The stop of the host cancels the services that still run. Any earlier cancellation, such as a timeout, is a failure.
        Task[] stopped = [];
        using var stopping = _lifetime.ApplicationStopping.Register(() => stopped = Array.FindAll(workers, worker => !worker.IsCompleted));
        await foreach (var worker in Task.WhenEach(workers).ConfigureAwait(false))
        {
            if (!(worker.IsCanceled && stopped.Contains(worker)))
            {
                await worker;
            }
        }
    }

    private async Task StopOnceAsync(bool waitsForOthers, Func<IDisposable>? hold)
    {
        lock (_lock)
        {
            if (_stop is null)
            {
                var held = IsStopped ? null : hold?.Invoke();
                _stop = Task.Run(() => StopAsync(waitsForOthers, held));
            }
        }

        // What a service throws while it is stopped is no finding. The test may also have disposed its host.
        await _stop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task StopAsync(bool waitsForOthers, IDisposable? held)
    {
        using (held)
        {
            _lifetime.StopApplication();
            await WaitForStopAsync(waitsForOthers ? WaitsForAnotherStop : 0);
        }

        // An entry point whose start has failed or was cancelled only disposes its host.
        var isRun = HasEntryPoint && waitsForOthers && _lifetime.ApplicationStarted.IsCancellationRequested;
        await WaitForStopAsync(isRun ? WaitsForAnEntryPoint : 0);
        if (!IsStopped)
        {
            await _host.StopAsync();
        }
    }

    private async Task WaitForStopAsync(int mostWaits)
    {
        for (var waits = 0; waits < mostWaits && !IsStopped; waits++)
        {
            await Task.Delay(OneWait);
        }
    }

    private async Task DisposeHostAsync()
    {
        if (_host is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync();
            return;
        }

        _host.Dispose();
    }
}
