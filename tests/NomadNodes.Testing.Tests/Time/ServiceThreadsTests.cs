using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

public sealed class ServiceThreadsTests
{
    // A thread that waits in the operating system, such as the file watcher of a generic host, has the same state as this one.
    [Theory]
    [InlineData(TaskCreationOptions.None, false, true)]
    [InlineData(TaskCreationOptions.LongRunning, true, true)]
    [InlineData(TaskCreationOptions.LongRunning, false, false)]
    public async Task Thread_Counts_IfItIsOfThePool_OrUsesTheClock(TaskCreationOptions options, bool usesClock, bool counts)
    {
        var threads = new ServiceThreads(isOtherServer: _ => true);
        using var stop = new CancellationTokenSource();
        var hasBegun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var work = StartAsync();
        await hasBegun.Task;

        var isRunning = threads.IsAnyRunning;
        await stop.CancelAsync();
        await work;

        Assert.Equal(counts, isRunning);

        async Task StartAsync()
        {
            threads.Mark();
            await Task.Factory.StartNew(Spin, CancellationToken.None, options, TaskScheduler.Default);
        }

        void Spin()
        {
            if (usesClock)
            {
                threads.Mark();
            }

            hasBegun.SetResult();
            while (!stop.IsCancellationRequested)
            {
            }
        }
    }

    [Fact]
    public void Thread_DoesNotCount_WhileItBlocks()
    {
        var threads = new ServiceThreads(isOtherServer: _ => true);
        using var hasBegun = new ManualResetEventSlim();
        using var stop = new ManualResetEventSlim();
        var thread = new Thread(() =>
        {
            threads.Mark();
            hasBegun.Set();
            stop.Wait();
        });
        thread.Start();
        hasBegun.Wait();

        var isBlocked = SpinWait.SpinUntil(() => thread.ThreadState.HasFlag(ThreadState.WaitSleepJoin), Timeouts.TooLong);
        var isRunning = threads.IsAnyRunning;
        stop.Set();
        thread.Join();

        Assert.True(isBlocked);
        Assert.False(isRunning);
    }
}
