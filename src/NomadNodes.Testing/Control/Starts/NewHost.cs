using Microsoft.Extensions.DependencyInjection;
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
    private volatile Start? _start;
    private volatile Preparation? _preparation;
    private volatile bool _isOver;

    public NewHost(ServerLink link, IHost host)
    {
        _link = link;
        _lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        _services = new HostedServices(host);
        // The requests of the start, of the test and of earlier services do not show that a worker has begun.
        _lifetime.ApplicationStarted.Register(() => _preparation = new Preparation(link.RealTime.GetTimestamp(), ReadLastRequestAsync()));
    }

    /// <summary>Gets whether no clock run will wait for this host again.</summary>
    public bool IsOver => _isOver || _lifetime.ApplicationStopping.IsCancellationRequested;

    public void NoteStart() => _start = new Start(_link.RealTime.GetTimestamp());

    /// <summary>Notes that the workers have begun, or never will.</summary>
    public void End() => _isOver = true;

    public async Task<StartPhase> ReadPhaseAsync()
    {
        if (_preparation is not { } preparation)
        {
            return ReadPhaseOfTheStart();
        }

        if (await IsPreparingAsync(preparation))
        {
            return StartPhase.Prepares;
        }

        End();
        return StartPhase.None;
    }

    private StartPhase ReadPhaseOfTheStart()
    {
        // A longer start is taken to wait for the clock, because a host can do all its work there.
        if (_start is not { } start || _link.RealTime.GetElapsedTime(start.Timestamp) > _link.Patience)
        {
            return StartPhase.None;
        }

        _services.TryResolve();
        var hasOthers = _services.StartedWorkers.Any() || _services.OtherServices > 1;
        return hasOthers ? StartPhase.StartsWithOthers : StartPhase.StartsAlone;
    }

    private async Task<bool> IsPreparingAsync(Preparation preparation)
    {
        if (_link.RealTime.GetElapsedTime(preparation.Timestamp) > LongestPreparation)
        {
            return false;
        }

        _services.TryResolve();
        return _services.StartedWorkers.Any(worker => !worker.ExecuteTask!.IsCompleted)
            && await preparation.LastRequest == await ReadLastRequestAsync();
    }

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

    private sealed record Start(long Timestamp);

    /// <param name="Timestamp">The real time at which the start has ended, or the fixture has first seen the started host.</param>
    /// <param name="LastRequest">The number of the last request at that time.</param>
    private sealed record Preparation(long Timestamp, Task<long?> LastRequest);

    private sealed record Journal(long Last);
}
