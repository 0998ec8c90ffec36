using System.Diagnostics;
using System.Runtime.InteropServices;
using NomadNodes.Errors;
using NomadNodes.Settings;
using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>
/// Stores the state. Any number of readers use the current snapshot, and there is one writer. It takes all pending writes, runs them
/// one after another and saves them in one transaction. Then it publishes the new snapshot, wakes the watches, publishes the events and
/// finally completes the callers' tasks. So nothing is visible or acknowledged before it is saved. If saving fails, no change was visible
/// and no index was used.
/// </summary>
internal sealed class StateStore : IAsyncDisposable, IDisposable
{
    private readonly IStateStorage _storage;
    private readonly TimeProvider _clock;
    private readonly CurrentMode _mode;
    private readonly WriteQueue _queue;
    private volatile Snapshot _current;
    private StateObservers? _observers;
    private volatile bool _lastSaveFailed;
    private ulong _highestReplaced;
    private long _outsideWrites;

    private StateStore(
        IStateStorage storage, Snapshot snapshot, WatchRegistry watches, EventLog events, TimeProvider clock, CurrentMode mode)
    {
        _storage = storage;
        _clock = clock;
        _mode = mode;
        _current = snapshot;
        Watches = watches;
        Events = events;
        Frozen = new FrozenStates(watches, events);
        _queue = new WriteQueue(Run);
    }

    /// <summary>Gets the newest state, or a frozen one for the requests that a condition leaves behind.</summary>
    public Snapshot Current => Frozen.OfCurrentCall ?? _current;

    public FrozenStates Frozen { get; }

    /// <summary>Gets the highest index since the start or the last reset. It is above the current one after a restore.</summary>
    public ulong HighestIndex => Math.Max(_highestReplaced, _current.Index);

    public WatchRegistry Watches { get; }

    public EventLog Events { get; }

    public WriteContext WriteContext { get; } = new();

    /// <summary>Gets the number of saved batches.</summary>
    public long Commits { get; private set; }

    /// <summary>Gets the number of queued writes that do not come from the simulation.</summary>
    public long OutsideWrites => Interlocked.Read(ref _outsideWrites);

    /// <summary>Gets the durations of the commits.</summary>
    public DurationStats CommitTimes { get; } = new();

    /// <summary>Loads the state from storage. A new storage gets the state of a new server.</summary>
    /// <exception cref="StorageException">The storage cannot be read or written.</exception>
    public static StateStore Open(
        IStateStorage storage,
        WatchRegistry watches,
        EventLog events,
        TimeProvider clock,
        Func<Guid> newId,
        Func<Snapshot, Snapshot>? seed,
        CurrentMode mode,
        out bool isNew)
    {
        var stored = storage.Load();
        isNew = stored.RaftIndex == 0;
        if (!isNew)
        {
            var loaded = new SnapshotLoader(stored).ToSnapshot();
            storage.Accept();
            return new StateStore(storage, loaded, watches, events, clock, mode);
        }

        var fresh = FreshState.Create(ClusterIdentity.Create(newId));
        if (seed is not null)
        {
            fresh = seed(fresh);
        }

        if (!storage.KeepsNothing)
        {
            storage.Save(WholeState.ToBatch(null, fresh));
        }

        return new StateStore(storage, fresh, watches, events, clock, mode);
    }

    /// <summary>
    /// Sets the observers that are notified of each commit. They first receive the current state. Call this before the first write.
    /// </summary>
    public void Observe(StateObservers observers)
    {
        observers.OnReplaced(_current);
        _observers = observers;
    }

    /// <summary>Queues a write. The task completes when its batch is saved and visible to all readers.</summary>
    /// <exception cref="StorageException">The batch could not be saved, and nothing has changed.</exception>
    /// <exception cref="WaitFailedException">The write has come too late (<see cref="WriteContext.RejectAfterReset"/>).</exception>
    public Task<TResult> WriteAsync<TResult>(Func<WriteTransaction, TResult> write)
    {
        if (!WriteContext.IsSimulated)
        {
            Interlocked.Increment(ref _outsideWrites);
        }

        return Queue(WriteContext.Guard(write));
    }

    /// <summary>Waits for all queued writes. A request, such as one for a garbage collection, can end before its write.</summary>
    public Task WaitForWritesAsync() => Queue(static _ => 0);

    /// <summary>
    /// Returns why writes cannot be saved, or null if they can. After a failed save, it tries the storage again, so that the result does
    /// not depend on a client that writes.
    /// </summary>
    public async Task<string?> FindWriteFailureAsync()
    {
        if (_queue.Failure is { } ended)
        {
            return $"The writer has stopped: {ended.Message} Start the server again.";
        }

        try
        {
            if (_lastSaveFailed)
            {
                await WriteAsync(_ =>
                {
                    _storage.VerifyWritable();
                    return _lastSaveFailed = false;
                });
            }

            return null;
        }
        catch (StorageException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>Replaces the whole state. Services use the class that also tells each <see cref="IStatefulService"/>.</summary>
    /// <exception cref="StorageException">The new state could not be saved, and nothing has changed.</exception>
    public Task<Snapshot> ReplaceAsync(
        Func<Snapshot, TimeProvider, Snapshot> make, ReplacementKind kind = ReplacementKind.Reset, Action? published = null)
    {
        var pending = new PendingReplacement(make, kind, published);
        _queue.Add(pending);
        return pending.Completion;
    }

    /// <summary>Ends all waits and streams, saves the pending writes and closes the storage.</summary>
    public async ValueTask DisposeAsync()
    {
        EndWaits();
        await _queue.CloseAsync().ConfigureAwait(false);
        _storage.Dispose();
    }

    /// <summary>Blocks until the store is closed. Servers use <see cref="DisposeAsync"/>, which leaves the pool to the writer.</summary>
    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <summary>Ends all blocking queries and event streams and prevents new ones, because the server is stopping.</summary>
    public void EndWaits()
    {
        Watches.Stop();
        Events.Stop();
    }

    private Task<TResult> Queue<TResult>(Func<WriteTransaction, TResult> write)
    {
        var pending = new PendingWrite<TResult>(write, WriteContext.Cause);
        _queue.Add(pending);
        return pending.Completion;
    }

    private void Run(List<PendingWrite> batch)
    {
        var start = 0;
        for (var i = 0; i < batch.Count; i++)
        {
            if (batch[i] is PendingReplacement replacement)
            {
                Commit(batch.GetRange(start, i - start));
                Replace(replacement);
                start = i + 1;
            }
        }

        Commit(start == 0 ? batch : batch.GetRange(start, batch.Count - start));
    }

    private void Commit(List<PendingWrite> writes)
    {
        if (writes.Count == 0)
        {
            return;
        }

        SavedBatch? saved;
        var start = Stopwatch.GetTimestamp();
        var transaction = new WriteTransaction(_current, _clock) { Version = _mode.ApiVersion };
        try
        {
            foreach (var write in writes)
            {
                write.Run(transaction);
            }

            saved = transaction.IsChanged ? Save(transaction) : null;
        }
        catch (Exception error)
        {
            // If saving or formatting fails, the callers receive the exception, and the writer continues.
            transaction.Discard();
            foreach (var write in writes)
            {
                write.Fail(error);
            }

            return;
        }

        if (saved is not null)
        {
            Publish(saved);
            CommitTimes.Add(Stopwatch.GetElapsedTime(start));
        }

        foreach (var write in writes)
        {
            write.Complete();
        }
    }

    private SavedBatch Save(WriteTransaction transaction)
    {
        var changes = transaction.CollectChanges(forStorage: !_storage.KeepsNothing);
        var saved = new SavedBatch(transaction.ToSnapshot(), changes, transaction.Events.ToBatches(), transaction.Writes);
        if (!_storage.KeepsNothing)
        {
            Save(new StorageBatch(transaction.Index, changes.Rows, changes.TableIndexes, WholeState.NoMeta));
        }

        return saved;
    }

    private void Save(StorageBatch batch)
    {
        try
        {
            _storage.Save(batch);
            _lastSaveFailed = false;
        }
        catch (StorageException)
        {
            _lastSaveFailed = true;
            throw;
        }
    }

    /// <summary>Publishes a saved batch. The batch cannot be undone, so this method must not throw.</summary>
    private void Publish(SavedBatch saved)
    {
        saved.Writes.ForEach(write => _observers?.OnWritten(write));
        _current = saved.Snapshot;
        Commits++;
        Watches.Signal(CollectionsMarshal.AsSpan(saved.Changes.Watched));
        Events.Append(saved.Batches);
        _observers?.OnCommitted(_current, saved.Changes.Watched);
    }

    private void Replace(PendingReplacement replacement)
    {
        try
        {
            var next = replacement.Make(_current, _clock);
            if (!_storage.KeepsNothing)
            {
                Save(WholeState.ToBatch(_current, next));
            }

            _highestReplaced = replacement.Kind is ReplacementKind.Reset ? 0 : HighestIndex;
            if (replacement.Kind is ReplacementKind.Reset)
            {
                WriteContext.NoteReset();
            }

            _current = next;
            Commits++;
        }
        catch (Exception error)
        {
            replacement.Fail(error);
            return;
        }

        replacement.Published();
        Events.Reset();
        if (replacement.Kind is ReplacementKind.Reset)
        {
            Watches.ReleaseAll();
        }
        else
        {
            // Nomad: after a restore, blocking queries continue to wait if the new index is not above theirs.
            Watches.SignalAll();
        }

        _observers?.OnReplaced(_current);
        replacement.Complete();
    }
}

/// <summary>A batch that is saved but not yet visible.</summary>
internal sealed record SavedBatch(Snapshot Snapshot, ChangeSet Changes, IReadOnlyList<EventBatch> Batches, List<WriteRecord> Writes);
