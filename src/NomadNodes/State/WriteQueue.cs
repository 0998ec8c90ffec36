using System.Threading.Channels;

namespace NomadNodes.State;

/// <summary>The pending writes. Any thread can add one. A single loop, the writer, takes all of them at once.</summary>
/// <remarks>
/// The writer runs on the thread pool. A thread of its own would have to be woken for each write, and would then wake one of the pool.
/// </remarks>
internal sealed class WriteQueue
{
    private readonly Channel<PendingWrite> _writes = Channel.CreateUnbounded<PendingWrite>(new() { SingleReader = true });
    private readonly Task _writer;

    /// <param name="run">Runs a batch, and completes or fails each of its writes.</param>
    public WriteQueue(Action<List<PendingWrite>> run) => _writer = RunAsync(run);

    /// <summary>Gets the exception that has ended the writer, or null.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Adds a write.</summary>
    /// <exception cref="ObjectDisposedException">The store is closed.</exception>
    public void Add(PendingWrite write) => ObjectDisposedException.ThrowIf(!_writes.Writer.TryWrite(write), typeof(StateStore));

    /// <summary>Rejects further writes. The task completes after the pending ones.</summary>
    public Task CloseAsync()
    {
        _writes.Writer.TryComplete();
        return _writer;
    }

    private async Task RunAsync(Action<List<PendingWrite>> run)
    {
        List<PendingWrite> batch = [];
        try
        {
            while (await _writes.Reader.WaitToReadAsync().ConfigureAwait(false))
            {
                TakeAll(batch);
                run(batch);
                batch.Clear();
            }
        }
        catch (Exception error)
        {
            // A batch can be saved but only partly published, so no write may build on it. No caller may wait forever, either.
            Failure = error;
            _writes.Writer.TryComplete();
            TakeAll(batch);
            batch.ForEach(write => write.Fail(error));
        }
    }

    private void TakeAll(List<PendingWrite> batch)
    {
        while (_writes.Reader.TryRead(out var write))
        {
            batch.Add(write);
        }
    }
}
