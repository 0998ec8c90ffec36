using System.Collections.Concurrent;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.State;

/// <summary>Remembers the batches that it was given. Saves can be held up, and can be made to fail.</summary>
internal sealed class HeldStorage : IStateStorage
{
    private readonly ConcurrentQueue<StorageBatch> _saved = new();
    private volatile TaskCompletionSource? _gate;
    private int _started;

    /// <summary>Thrown by every save while it is set.</summary>
    public StorageException? Failure { get; set; }

    public StoredState Stored { get; init; } = StoredState.Empty;

    /// <summary>Gets the batches that were saved after the state was opened.</summary>
    public IReadOnlyList<StorageBatch> Saved => [.. _saved.Skip(1)];

    public int SavedAtDispose { get; private set; } = -1;

    public StoredState Load() => Stored;

    /// <summary>Blocks all saves from now on. Returns a task that completes when the first one waits.</summary>
    public Task HoldAsync()
    {
        var before = Volatile.Read(ref _started);
        _gate = new();
        return Timeouts.WaitUntilAsync(() => Volatile.Read(ref _started) > before);
    }

    public void Release() => _gate?.TrySetResult();

    public void Save(StorageBatch batch)
    {
        Interlocked.Increment(ref _started);
        // With Task.Wait, unlike with an event, the thread pool quickly replaces the blocked thread.
        if (_gate?.Task.Wait(Timeouts.Long) is false)
        {
            throw new TimeoutException("The test did not release the storage.");
        }

        if (Failure is not null)
        {
            throw Failure;
        }

        _saved.Enqueue(batch);
    }

    public void Dispose() => SavedAtDispose = Saved.Count;
}
