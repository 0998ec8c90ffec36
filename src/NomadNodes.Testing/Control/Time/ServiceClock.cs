using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>What the tested service shares with the cluster's clock: a provider, holds and calls. This type is thread-safe.</summary>
internal sealed class ServiceClock(ServerLink link)
{
    // A disposal must not wait long for timers that never stop firing.
    private static readonly TimeSpan LongestLastCallback = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private volatile ClusterTimeProvider? _provider;
    private volatile Task _change = Task.CompletedTask;
    private Exception? _earlierFailure;
    private int _restarts;
    private int _begunWaits;
    private int _endedWaits;

    public ClockHolds Holds { get; } = new();

    // The server judges the requests to the cluster.
    public ServiceThreads Threads { get; } = new(endpoint => !link.Target.IsCluster(endpoint) && !link.Hosts.IsService(endpoint));

    public ServiceCalls Calls => Threads.Calls;

    /// <summary>Gets the provider, or null if the test has not asked for it.</summary>
    public ClusterTimeProvider? Provider => _provider;

    /// <summary>Gets whether the fixture knows more of the service than the server does.</summary>
    public bool IsInUse => _provider is not null || Holds.WasUsed;

    /// <summary>Gets whether the fixture is changing the clock, so that a reading can be out of date when it arrives.</summary>
    public bool IsChanging => !_change.IsCompleted;

    public bool IsRestarting => Volatile.Read(ref _restarts) > 0;

    /// <summary>Gets the number of waits of handles that have not ended. A fake cloud can wait in this way.</summary>
    public int OpenWaits => Volatile.Read(ref _begunWaits) - EndedWaits;

    public int EndedWaits => Volatile.Read(ref _endedWaits);

    public void BeginWait() => Interlocked.Increment(ref _begunWaits);

    public void EndWait() => Interlocked.Increment(ref _endedWaits);

    /// <exception cref="NomadAssertionException">The callback of a timer has failed since the last call.</exception>
    public void ThrowIfTimerHasFailed()
    {
        if (_provider?.Timers.TakeFailure() is { } failure)
        {
            throw Report(failure);
        }
    }

    /// <summary>Waits for the callbacks of the timers that are due, for at most the patience.</summary>
    /// <exception cref="NomadAssertionException">A callback has failed.</exception>
    public async Task WaitForCallbacksAsync(CancellationToken cancellationToken)
    {
        await WaitWhileFiringAsync(link.Patience, cancellationToken);
        ThrowIfTimerHasFailed();
    }

    /// <summary>Keeps the holds, limits and failures of one test from the next one. The disposal reports such a failure.</summary>
    public void BeginNextTest()
    {
        Holds.EndAll();
        Calls.BeginNextTest();
        KeepForTheDisposal(_provider?.Timers.TakeFailure());
    }

    /// <summary>Keeps the failure of a callback that no call of the test can report.</summary>
    public void KeepForTheDisposal(Exception? failure) => Interlocked.CompareExchange(ref _earlierFailure, failure, null);

    /// <summary>Gets the exception for a failed callback that no call has reported, or null.</summary>
    public async Task<NomadAssertionException?> FindUnreportedFailureAsync()
    {
        await WaitWhileFiringAsync(LongestLastCallback, CancellationToken.None);
        return (_earlierFailure ?? _provider?.Timers.TakeFailure()) is { } failure ? Report(failure) : null;
    }

    public ClusterTimeProvider GetProvider()
    {
        if (_provider is null)
        {
            // A TimeProvider is synchronous, so it needs its first reading here. Its background work belongs to no flow of the test.
            using (ExecutionContext.SuppressFlow())
            {
                InTurnAsync(CreateAsync).GetAwaiter().GetResult();
            }
        }

        return _provider!;

        async Task CreateAsync() => _provider ??= new ClusterTimeProvider(link, await ClockReading.TakeForServiceAsync(link));
    }

    /// <summary>Makes a call that sets the clock, such as a reset, and lets the timers fire that are due afterwards.</summary>
    /// <param name="date">The date that the call sets, or null if the date goes on.</param>
    /// <param name="call">The call.</param>
    public async Task SetAsync(DateTimeOffset? date, Func<Task> call)
    {
        await ChangeAsync(() =>
        {
            if (date is not null)
            {
                _provider?.AnnounceDate(date.Value);
            }

            return call();
        });
        _provider?.FireDue();
    }

    /// <summary>Makes a call that changes the clock, and then reads the clock. The timers do not fire yet.</summary>
    public Task ChangeAsync(Func<Task> call) => InTurnAsync(async () =>
    {
        try
        {
            await call();
        }
        finally
        {
            // The clock is read also after a cancelled call, which may have advanced it.
            if (_provider is { } provider)
            {
                await provider.RenewAsync();
            }
        }
    });

    /// <summary>Reads the clock, which others may have changed. The timers do not fire yet.</summary>
    public Task RenewAsync() => _provider is { } provider ? InTurnAsync(provider.RenewAsync) : Task.CompletedTask;

    /// <summary>Lets runs wait for the server for as long as a restart takes.</summary>
    public async Task DuringRestartAsync(Func<Task> restart)
    {
        Interlocked.Increment(ref _restarts);
        try
        {
            await restart();
        }
        finally
        {
            Interlocked.Decrement(ref _restarts);
        }
    }

    private static NomadAssertionException Report(Exception failure) =>
        new($"The callback of a timer has failed: {failure.Message}", failure);

    private async Task WaitWhileFiringAsync(TimeSpan longest, CancellationToken cancellationToken)
    {
        for (var waited = Stopwatch.StartNew(); _provider?.Timers.PollFiring() is true && waited.Elapsed < longest;)
        {
            await Task.Delay(1, cancellationToken);
        }
    }

    // The change runs outside of the test's synchronization context, because GetProvider can block that context until it has ended.
    private Task InTurnAsync(Func<Task> change)
    {
        lock (_lock)
        {
            var earlier = _change;
            return _change = Task.Run(async () =>
            {
                await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await change();
            });
        }
    }
}
