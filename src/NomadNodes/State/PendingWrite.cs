namespace NomadNodes.State;

/// <summary>A pending write. It first waits for the writer and then for its batch to be saved.</summary>
internal abstract class PendingWrite
{
    /// <summary>Runs the write and stores its result until <see cref="Complete"/>. It never throws.</summary>
    public abstract void Run(WriteTransaction transaction);

    /// <summary>Completes the caller's task, because the batch is saved and visible.</summary>
    public abstract void Complete();

    /// <summary>Fails the caller's task if it is still waiting, because the batch could not be saved.</summary>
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

    public override void Fail(Exception error) => _answer.TrySetException(_error ?? error);
}
