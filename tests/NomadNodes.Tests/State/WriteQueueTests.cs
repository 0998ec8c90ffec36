using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.State;

public sealed class WriteQueueTests
{
    [Fact]
    public async Task Queue_FailsWaitingWritesAndCloses_IfABatchThrows()
    {
        var failure = new InvalidOperationException("An observer failed.");
        PendingWrite<int> running = new(_ => 0, null), waiting = new(_ => 0, null);
        WriteQueue? queue = null;
        queue = new WriteQueue(_ =>
        {
            queue!.Add(waiting);
            throw failure;
        });

        queue.Add(running);

        Assert.Same(failure, await Record.ExceptionAsync(() => running.Completion.WaitAsync(Timeouts.Long)));
        Assert.Same(failure, await Record.ExceptionAsync(() => waiting.Completion.WaitAsync(Timeouts.Long)));
        Assert.Throws<ObjectDisposedException>(() => queue.Add(new PendingWrite<int>(_ => 0, null)));
    }
}
