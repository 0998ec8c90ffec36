namespace NomadNodes.State;

/// <summary>
/// The pending writes. Any thread can add one. The writer's thread takes all of them at once, and sleeps if there are none.
/// </summary>
internal sealed class WriteQueue
{
    private readonly object _gate = new();
    private readonly List<PendingWrite> _waiting = [];
    private bool _closed;

    /// <summary>Adds a write.</summary>
    /// <exception cref="ObjectDisposedException">The store is closed.</exception>
    public void Add(PendingWrite write)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closed, typeof(StateStore));
            _waiting.Add(write);
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Moves all pending writes to <paramref name="taken"/>. Returns false if the queue is closed and empty.</summary>
    public bool TakeAll(List<PendingWrite> taken)
    {
        lock (_gate)
        {
            while (_waiting.Count == 0)
            {
                if (_closed)
                {
                    return false;
                }

                Monitor.Wait(_gate);
            }

            taken.AddRange(_waiting);
            _waiting.Clear();
            return true;
        }
    }

    public void Close()
    {
        lock (_gate)
        {
            _closed = true;
            Monitor.Pulse(_gate);
        }
    }
}

/// <summary>A pending write. It first waits for the writer and then for its batch to be saved.</summary>
internal abstract class PendingWrite
{
    /// <summary>Runs the write and stores its result until <see cref="Complete"/>. It never throws.</summary>
    public abstract void Run(WriteTransaction transaction);

    /// <summary>Completes the caller's task, because the batch is saved and visible.</summary>
    public abstract void Complete();

    /// <summary>Fails the caller's task, because the batch could not be saved.</summary>
    public abstract void Fail(Exception error);
}

internal sealed class PendingWrite<TResult>(Func<WriteTransaction, TResult> write, WriteCause? cause) : PendingWrite
{
    // The writer must not run its callers' code.
    private readonly TaskCompletionSource<TResult> _answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TResult? _result;
    private Exception? _error;

    public Task<TResult> Completion => _answer.Task;

    public override void Run(WriteTransaction transaction)
    {
        transaction.Begin();
        try
        {
            _result = write(transaction);
            transaction.End(cause);
        }
        catch (Exception error)
        {
            // An exception belongs to the caller of the write. The batch continues without this write.
            transaction.Rollback();
            _error = error;
        }
    }

    public override void Complete()
    {
        if (_error is null)
        {
            _answer.SetResult(_result!);
        }
        else
        {
            _answer.SetException(_error);
        }
    }

    public override void Fail(Exception error) => _answer.SetException(_error ?? error);
}

/// <summary>Combines several observers, which are notified in their order.</summary>
internal sealed class CommitObservers(params IReadOnlyList<ICommitObserver> observers) : ICommitObserver
{
    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        foreach (var observer in observers)
        {
            observer.OnCommitted(snapshot, changes);
        }
    }

    public void OnReplaced(Snapshot snapshot)
    {
        foreach (var observer in observers)
        {
            observer.OnReplaced(snapshot);
        }
    }
}

/// <summary>Receives each commit on the writer's thread, after readers can see it. The methods must be fast and must not throw.</summary>
internal interface ICommitObserver
{
    void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes);

    /// <summary>Called after the whole state was replaced.</summary>
    void OnReplaced(Snapshot snapshot);
}
