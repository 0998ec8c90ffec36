using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

public sealed class ServiceTimersTests
{
    private static readonly TimeSpan LongerThanABlock = TimeSpan.FromMilliseconds(150);

    [Fact]
    public void Callback_CountsAsBlocked_OnlyOutsideTheProvider()
    {
        var timers = new ServiceTimers();
        var (isInProvider, mayLeave, mayReturn) = (new TaskCompletionSource(), new TaskCompletionSource(), new TaskCompletionSource());
        timers.Set(new ServiceTimers.Entry(Block), due: TimeSpan.Zero, period: TimeSpan.Zero);
        timers.FireUntil(TimeSpan.Zero, onlyFirst: false);
        Assert.True(SpinWait.SpinUntil(() => isInProvider.Task.IsCompleted, Timeouts.TooLong));

        var isBlockedInside = SpinWait.SpinUntil(() => !timers.IsFiring, LongerThanABlock);
        mayLeave.SetResult();
        var isBlockedOutside = SpinWait.SpinUntil(() => !timers.IsFiring, Timeouts.TooLong);
        mayReturn.SetResult();

        Assert.False(isBlockedInside);
        Assert.True(isBlockedOutside);

        void Block()
        {
            using (timers.BeginProviderCall())
            {
                isInProvider.SetResult();
                mayLeave.Task.Wait();
            }

            mayReturn.Task.Wait();
        }
    }
}
