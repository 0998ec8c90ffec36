namespace NomadNodes.Testing.Control;

/// <summary>
/// Holds the clock while the factory of a service runs, but moves it if that factory waits for it. WebApplicationFactory blocks until its
/// host has started, and the start can read Nomad.
/// </summary>
internal static class BlockedStart
{
    // A start that has got the failure may still end by itself.
    private const int LooksAfterTheFailure = 3;

    // Without a failure, a slow start is more likely than one that waits for the clock.
    private const int LooksWithoutAFailure = 100;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestStart = TimeSpan.FromHours(1);

    /// <param name="clocks">The clocks of the run.</param>
    /// <param name="cluster">The cluster whose clock waits for the start.</param>
    /// <param name="factory">The synchronous part of the start.</param>
    /// <param name="fail">Receives the exception if the start does not end although time passes.</param>
    public static T Call<T>(SweptClocks clocks, ServerLink cluster, Func<T> factory, Action<Exception> fail)
    {
        using var hold = cluster.Clock.Holds.Add(nameof(SweepRun.StartService));
        using var returned = new CancellationTokenSource();
        var moving = MoveAsync(clocks, cluster, hold, fail, returned.Token);
        try
        {
            return factory();
        }
        finally
        {
            returned.Cancel();
            // The next call of the test must have the clock alone.
            moving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }
    }

    private static async Task MoveAsync(
        SweptClocks clocks, ServerLink cluster, IDisposable hold, Action<Exception> fail, CancellationToken returned)
    {
        var blocking = await FindBlockingClusterAsync(clocks, cluster, returned).ConfigureAwait(false);
        hold.Dispose();
        try
        {
            // After a crash, a call of the test moves the clock.
            if (!clocks.IsAdvancing)
            {
                var goal = new RunGoal(RunKind.Foreground, LongestStart, "the start of the service")
                {
                    IsDone = () => Task.FromResult(returned.IsCancellationRequested),
                };
                await ClockRunner.TakeStepsAsync(blocking, goal, returned);
            }
        }
        catch (Exception error) when (error is NomadTimeoutException or NomadAssertionException)
        {
            fail(error);
        }
    }

    private static async Task<ServerLink> FindBlockingClusterAsync(SweptClocks clocks, ServerLink cluster, CancellationToken returned)
    {
        ServiceThreads.Unmark();
        var looksWithFailure = 0;
        for (var looks = 1; ; looks++)
        {
            await Task.Delay(Interval, returned).ConfigureAwait(false);
            if (await clocks.LookAsync(returned) is { Seen.Course.NeedsClock: true } look && ++looksWithFailure == LooksAfterTheFailure)
            {
                return clocks.LinkOf(look.Seen);
            }

            if (looks >= LooksWithoutAFailure && await HasTimerOrWatcherAsync(cluster))
            {
                return cluster;
            }
        }
    }

    private static async Task<bool> HasTimerOrWatcherAsync(ServerLink cluster) =>
        cluster.Clock.Provider?.Timers.Next is not null
        || await new ServerLooks(cluster).TakeAsync() is { Watchers: > 0 } or { Polling: true };
}
