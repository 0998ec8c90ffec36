namespace NomadNodes.Simulation;

/// <summary>
/// Keeps the cluster's clock at the time of a <see cref="TimeProvider"/> outside of the server. Requests call <see cref="CatchUpAsync"/>
/// before they are handled. For blocking queries, a timer of the provider wakes the cluster when something is due.
/// </summary>
internal sealed class ClockFollower : IDisposable
{
    // The interval for reading the time of a provider whose timers do not follow its time.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LongestSleep = TimeSpan.FromDays(1);
    // The delay after a failed step. It uses real time, because the disk does not depend on the cluster's clock.
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _followed;
    private readonly ClockDriver _driver;
    private readonly CancellationTokenSource _ending = new();
    private readonly TimeSpan _longestSleep;
    private readonly ITimer _alarm;
    private long _dueTicks = long.MaxValue;
    private int _isAwake;

    public ClockFollower(TimeProvider followed, ClockDriver driver)
    {
        _followed = followed;
        _driver = driver;
        _longestSleep = HasTimers(followed) ? LongestSleep : PollInterval;
        _alarm = followed.CreateTimer(
            static follower => ((ClockFollower)follower!).Wake(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        driver.Clock.NextDueChanged = SetAlarm;
        driver.Clock.Rearm();
    }

    /// <summary>Returns a task that completes when all work is done that is due at the provider's current time.</summary>
    public async Task CatchUpAsync(CancellationToken cancellation)
    {
        try
        {
            await _driver.CatchUpAsync(_followed, cancellation);
        }
        catch (Exception error) when (error is not (OperationCanceledException or ObjectDisposedException))
        {
            // The simulation has logged the exception and will try again. The request uses the state that was saved.
        }
    }

    /// <summary>Stops the timer. It can be called more than once.</summary>
    public void Dispose()
    {
        _driver.Clock.NextDueChanged = null;
        _ending.Cancel();
        _alarm.Dispose();
    }

    // A class that overrides only GetUtcNow, as in many tests, inherits the timers of the system.
    private static bool HasTimers(TimeProvider provider) =>
        provider == TimeProvider.System
        || provider.GetType().GetMethod(nameof(TimeProvider.CreateTimer))!.DeclaringType != typeof(TimeProvider);

    private void SetAlarm(DateTimeOffset? due)
    {
        Volatile.Write(ref _dueTicks, due?.UtcTicks ?? long.MaxValue);
        if (due is not { } time)
        {
            _alarm.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            return;
        }

        var sleep = time - _followed.GetUtcNow();
        if (sleep > TimeSpan.Zero)
        {
            // Timers use whole milliseconds and would ignore the fraction.
            _alarm.Change(
                sleep > _longestSleep ? _longestSleep : TimeSpan.FromMilliseconds(Math.Ceiling(sleep.TotalMilliseconds)),
                Timeout.InfiniteTimeSpan);
        }

        // The provider may have been advanced before the timer was set.
        if (_followed.GetUtcNow() >= time)
        {
            Wake();
        }
    }

    // This runs on another thread. The provider can hold locks while it calls its timers, and the clock while it sets the timer.
    private void Wake()
    {
        if (Interlocked.Exchange(ref _isAwake, 1) == 0)
        {
            _ = Task.Run(FollowAsync);
        }
    }

    private async Task FollowAsync()
    {
        try
        {
            if (_followed.GetUtcNow().UtcTicks >= Volatile.Read(ref _dueTicks))
            {
                await _driver.CatchUpAsync(_followed, _ending.Token);
            }
        }
        catch (Exception error) when (error is OperationCanceledException or ObjectDisposedException)
        {
        }
        catch (Exception)
        {
            // A step has failed. The simulation has logged that, and will try again.
            await Task.Delay(RetryDelay, _ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (!_ending.IsCancellationRequested)
        {
            Volatile.Write(ref _isAwake, 0);
            _driver.Clock.Rearm();
        }
    }
}
