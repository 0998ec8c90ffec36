using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>The services of one run of a sweep, which crash and start again together. This type is thread-safe.</summary>
internal sealed class SweptServices(NomadServer nomad, SweptClocks clocks)
{
    private readonly Lock _lock = new();
    private readonly List<Service> _services = [];
    private readonly TaskCompletionSource _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private (Exception Error, int Advances)? _disposalError;
    private bool _isOver;

    public bool IsAnyStarted => All.Count > 0;

    public bool IsAnyRunning => All.Exists(service => !service.Ended.Task.IsCompletedSuccessfully);

    /// <summary>Gets a task that completes when <see cref="Failure"/> is certain.</summary>
    public Task Failed => _failed.Task;

    /// <summary>Gets the first exception of a service, or null.</summary>
    public Exception? Failure { get; private set; }

    public Task Completion => All is [_, ..] services
        ? Task.WhenAll(services.Select(service => service.Ended.Task))
        : throw new InvalidOperationException("No service was started. Call StartService first.");

    private List<Service> All
    {
        get
        {
            lock (_lock)
            {
                return [.. _services];
            }
        }
    }

    public void Start(Func<IHost> factory) => Start(stop => ServiceInstance.StartAsync(factory, Supervise, stop));

    public void Start(Func<CancellationToken, Task<ServiceInstance>> start)
    {
        // A crash needs a timer, and all runs must have the same rules for the clock.
        _ = nomad.Clock.Provider;
        var service = new Service(start);
        lock (_lock)
        {
            _services.Add(service);
        }

        clocks.AddWork(service.Ended.Task, isOfStartService: true);
        Launch(service, nomad.Link);
    }

    /// <summary>Cancels the services that still run. The task completes when they have ended.</summary>
    public Task CrashAsync() => Task.WhenAll(All.Select(service => StopAsync(service, isCrash: true)));

    /// <summary>Lets a crash wait only for the workers of its hosts, and not for their stop and disposal.</summary>
    public Task AbandonCleanupAsync() => Task.WhenAll(clocks.Hosts.Select(host => host.AbandonCleanupAsync()));

    /// <param name="cluster">The cluster whose clock waits for the start.</param>
    public void Restart(ServerLink cluster) => All.FindAll(service => service.HasCrashed).ForEach(service => Launch(service, cluster));

    /// <summary>Ends the run. Later exceptions are no findings. The task completes when the services have ended.</summary>
    public Task EndAsync()
    {
        lock (_lock)
        {
            _isOver = true;
            if (_disposalError is var (error, advances) && clocks.EndedAdvances > advances)
            {
                Failure ??= error;
            }
        }

        return Task.WhenAll(All.Select(service => StopAsync(service, isCrash: false)));
    }

    // The end of a test body disposes what the service uses, such as its HttpClient.
    private static bool MayComeFromDisposal(Exception? error) => error switch
    {
        null or OperationCanceledException { InnerException: TimeoutException } => false,
        ObjectDisposedException or OperationCanceledException => true,
        _ => MayComeFromDisposal(error.InnerException),
    };

    private void Supervise(ServiceHost host)
    {
        clocks.AddHost(host);
        host.IsWatchedBySweep = true;
        host.Guard(nomad.Link.Guard);
        FindClusterOfService().Hosts.Add(host.Known);
        host.Supervise(() => FindClusterOfService().Clock.Holds.Add("the stop of a host"));
    }

    // The service uses the clock of the newest cluster whose provider the test has taken.
    private ServerLink FindClusterOfService() => clocks.Links.First(link => link.Clock.IsInUse);

    private void Launch(Service service, ServerLink cluster)
    {
        var started = new TaskCompletionSource<ServiceInstance>(TaskCreationOptions.RunContinuationsAsynchronously);
        CancellationToken stop;
        lock (_lock)
        {
            if (_isOver)
            {
                return;
            }

            service.Current = started.Task;
            service.HasCrashed = false;
            service.Stop = new CancellationTokenSource();
            stop = service.Stop.Token;
        }

        _ = RunAsync(service, started, cluster, stop);
    }

    private async Task RunAsync(Service service, TaskCompletionSource<ServiceInstance> started, ServerLink cluster, CancellationToken stop)
    {
        try
        {
            nomad.Link.Guard.Enter();
            cluster.Clock.Threads.Mark();
            // The hold covers only the synchronous part, because the rest of a start can wait for the cluster or its clock.
            var start = BlockedStart.Call(clocks, cluster, () => service.Start(stop), error => NoteEnd(service, started.Task, error));
            var instance = await start;
            started.SetResult(instance);
            await instance.Work;
            NoteEnd(service, started.Task, failure: null);
            // A host can outlive its workers, and fail in a later stop.
            if (instance.Host is { } host)
            {
                await host.JoinStopAsync();
            }
        }
        catch (Exception error)
        {
            started.TrySetResult(new ServiceInstance(Task.CompletedTask));
            NoteEnd(service, started.Task, error);
        }
    }

    private void NoteEnd(Service service, Task<ServiceInstance> instance, Exception? failure)
    {
        lock (_lock)
        {
            if (service.Current != instance)
            {
                return;
            }

            if (failure is null)
            {
                service.Ended.TrySetResult();
                return;
            }

            // The count is read first, because the service's task can end a run of the clock.
            var advances = clocks.EndedAdvances;
            service.Ended.TrySetException(failure);
            if (MayComeFromDisposal(failure))
            {
                // The exception is a finding if an advance ends after it, because the test was not over then.
                _disposalError ??= (failure, advances);
                return;
            }

            Failure ??= failure;
            _failed.TrySetResult();
        }
    }

    private async Task StopAsync(Service service, bool isCrash)
    {
        Task<ServiceInstance>? current;
        bool hadEnded;
        lock (_lock)
        {
            current = service.Current;
            hadEnded = service.Ended.Task.IsCompleted;
            service.Current = null;
        }

        if (current is not null)
        {
            using var stop = service.Stop!;
            var cancelled = stop.CancelAsync();
            var instance = await current;
            service.HasCrashed = isCrash && (!hadEnded || instance.Host is { Stop.Over.IsCompleted: false });
            await Task.WhenAll(cancelled, instance.StopAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private sealed class Service(Func<CancellationToken, Task<ServiceInstance>> start)
    {
        public Func<CancellationToken, Task<ServiceInstance>> Start => start;

        /// <summary>Gets or sets the instance whose end counts, or null after a crash.</summary>
        public Task<ServiceInstance>? Current { get; set; }

        public CancellationTokenSource? Stop { get; set; }

        public bool HasCrashed { get; set; }

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
