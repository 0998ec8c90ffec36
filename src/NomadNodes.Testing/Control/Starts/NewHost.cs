using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>Follows a host from its start until its workers have begun. This type is thread-safe.</summary>
internal sealed class NewHost
{
    // No entry has a higher number, so the response has only the number of the last one.
    private static readonly string LastRequestPath = $"/_emulator/requests?after={long.MaxValue}";

    // A worker can prepare for this long before its first request or timer, for example with a migration.
    private static readonly TimeSpan LongestPreparation = TimeSpan.FromSeconds(10);

    private readonly ServerLink _link;
    private readonly IHostApplicationLifetime _lifetime;
    private readonly HostedServices _services;
    private volatile Moment? _start;
    private volatile Moment? _started;
    private volatile bool _isOver;

    public NewHost(ServerLink link, KnownHost host)
    {
        _link = link;
        _lifetime = host.Lifetime;
        _services = host.HostedServices;
        // The requests of the start, of the test and of earlier services do not show that a worker has begun.
        _lifetime.ApplicationStarted.Register(() => _started = Now());
    }

    /// <summary>Gets whether no clock run will wait for this host again.</summary>
    public bool IsOver => _isOver || _lifetime.ApplicationStopping.IsCancellationRequested;

    public void NoteStart() => _start = Now();

    /// <summary>Notes that the workers have begun, or never will.</summary>
    public void End() => _isOver = true;

    public async Task<StartPhase> ReadPhaseAsync()
    {
        if (_started is not { } started)
        {
            return await ReadPhaseOfTheStartAsync();
        }

        if (await IsPreparingAsync(started))
        {
            return StartPhase.Prepares;
        }

        End();
        return StartPhase.None;
    }

    private Moment Now() => new(_link.RealTime.GetTimestamp(), ReadLastRequestAsync());

    private async Task<StartPhase> ReadPhaseOfTheStartAsync()
    {
        // A longer start is taken to wait for the clock, because a host can do all its work there.
        if (_start is not { } start || _link.RealTime.GetElapsedTime(start.Timestamp) > _link.Patience)
        {
            return StartPhase.None;
        }

        _services.TryResolve();
        var hasOthers = _services.StartedWorkers.Any() || _services.OtherServices > 1;
        return !hasOthers && await HasRequestSinceAsync(start) ? StartPhase.WorksInItsStart : StartPhase.Starts;
    }

    private async Task<bool> IsPreparingAsync(Moment started)
    {
        if (_link.RealTime.GetElapsedTime(started.Timestamp) > LongestPreparation)
        {
            return false;
        }

        _services.TryResolve();
        return _services.StartedWorkers.Any(worker => !worker.ExecuteTask!.IsCompleted) && !await HasRequestSinceAsync(started);
    }

    private async Task<bool> HasRequestSinceAsync(Moment moment) => await moment.LastRequest != await ReadLastRequestAsync();

    /// <summary>Returns the number of the last request in the journal, or null if the journal is off or the server is down.</summary>
    private async Task<long?> ReadLastRequestAsync()
    {
        ServiceThreads.Unmark();
        try
        {
            return (await _link.GetForFixtureAsync<Journal>(LastRequestPath, CancellationToken.None).ConfigureAwait(false)).Last;
        }
        catch (Exception error) when (error is NomadControlException or NomadTimeoutException or ObjectDisposedException)
        {
            return null;
        }
    }

    /// <param name="Timestamp">The real time.</param>
    /// <param name="LastRequest">The number of the last request at that time.</param>
    private sealed record Moment(long Timestamp, Task<long?> LastRequest);

    private sealed record Journal(long Last);
}
