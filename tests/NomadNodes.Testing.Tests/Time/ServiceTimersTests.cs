using Microsoft.Extensions.Time.Testing;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

public sealed class ServiceTimersTests
{
    private static readonly TimeSpan LongerThanABlock = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _realTime = new();
    private readonly TaskCompletionSource _mayReturn = new();
    private readonly ServiceTimers _timers;

    public ServiceTimersTests() => _timers = new ServiceTimers(_realTime);

    [Fact]
    public void Callback_CountsAsBlocked_WhenItHasWaitedForAWhile()
    {
        FireUntilItWaits(_mayReturn.Task.Wait);

        // Each reading of the time advances it.
        _realTime.AutoAdvanceAmount = LongerThanABlock;
        var isBlocked = SpinWait.SpinUntil(() => !_timers.PollFiring(), Timeouts.TooLong);
        _mayReturn.SetResult();

        Assert.True(isBlocked);
    }

    [Fact]
    public void SlowCallback_IsAtWork_WhenItBeginsToWait()
    {
        FireUntilItWaits(() =>
        {
            _realTime.Advance(LongerThanABlock);
            _mayReturn.Task.Wait();
        });

        var isFiring = _timers.PollFiring();
        _mayReturn.SetResult();

        Assert.True(isFiring);
    }

    [Fact]
    public void Callback_IsAtWork_WhileItWaitsInTheProvider()
    {
        FireUntilItWaits(() =>
        {
            using var call = _timers.BeginProviderCall();
            _mayReturn.Task.Wait();
        });

        var isFiringAtFirst = _timers.PollFiring();
        _realTime.Advance(LongerThanABlock);
        var isFiringLater = _timers.PollFiring();
        _mayReturn.SetResult();

        Assert.True(isFiringAtFirst);
        Assert.True(isFiringLater);
    }

    private void FireUntilItWaits(Action callback)
    {
        Thread? thread = null;
        var timer = new ServiceTimers.Entry(() =>
        {
            Volatile.Write(ref thread, Thread.CurrentThread);
            callback();
        });
        _timers.Set(timer, due: TimeSpan.Zero, period: TimeSpan.Zero);
        _timers.FireUntil(TimeSpan.Zero, onlyFirst: false);
        bool IsWaiting() => Volatile.Read(ref thread)?.ThreadState.HasFlag(ThreadState.WaitSleepJoin) is true;
        Assert.True(SpinWait.SpinUntil(IsWaiting, Timeouts.TooLong));
    }
}
