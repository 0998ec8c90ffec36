using System.Runtime.CompilerServices;
using System.Threading.Tasks.Sources;

namespace NomadNodes.State;

/// <summary>
/// A blocked reader. It stores outcomes that occur before it is awaited, and can be awaited repeatedly, by one caller at a time. Completing
/// it never runs the code of the reader, which continues on the thread pool.
/// </summary>
internal sealed class Waiter : IValueTaskSource<WaitOutcome>
{
    private const int Awaited = 16;
    private const int Outcomes = Awaited - 1;

    private ManualResetValueTaskSourceCore<bool> _core = new() { RunContinuationsAsynchronously = true };
    private int _state;

    internal Waiter(int epoch) => Epoch = epoch;

    /// <summary>Gets or sets the number of releases that the waiter has taken part in.</summary>
    internal int Epoch { get; set; }

    /// <summary>Gets or sets the target of the reader's request, or null.</summary>
    internal string? Target { get; set; }

    /// <summary>Gets or sets a token that is cancelled when the client has left, if the reader then goes on waiting.</summary>
    internal CancellationToken ClientLeft { get; set; }

    internal bool IsAbandoned => ClientLeft.IsCancellationRequested;

    /// <summary>Gets or sets whether a condition keeps a change from the reader.</summary>
    internal bool IsBehind { get; set; }

    /// <summary>Gets whether the reader is waiting and no outcome has occurred.</summary>
    internal bool IsResting => Volatile.Read(ref _state) == Awaited;

    /// <summary>Gets whether an outcome other than a signal has occurred. The reader must not wait again.</summary>
    internal bool HasEnded => (Volatile.Read(ref _state) & Outcomes & ~(int)WaitOutcome.Signalled) != 0;

    /// <summary>Gets whether a reset has ended the wait.</summary>
    internal bool IsReleased => (Volatile.Read(ref _state) & (int)WaitOutcome.Released) != 0;

    /// <summary>Gets or sets the first watch of the waiter (see <see cref="WatchLink.Sibling"/>).</summary>
    internal WatchLink? Links { get; set; }

    /// <summary>Returns the next outcome. This consumes a signal, but not the other outcomes.</summary>
    public ValueTask<WaitOutcome> WaitAsync()
    {
        _core.Reset();
        var before = Interlocked.Or(ref _state, Awaited);
        if ((before & Outcomes) != 0 && TakeAwaited())
        {
            return new ValueTask<WaitOutcome>(TakeOutcome());
        }

        return new ValueTask<WaitOutcome>(this, _core.Version);
    }

    /// <summary>Completes the wait. It can be called repeatedly and from any thread.</summary>
    public void Complete(WaitOutcome outcome)
    {
        var before = Interlocked.Or(ref _state, (int)outcome);
        if ((before & Awaited) != 0 && TakeAwaited())
        {
            _core.SetResult(true);
        }
    }

    /// <summary>Removes a signal that came before the query runs again. It must be called before the watches are set.</summary>
    public void ForgetSignal() => Interlocked.And(ref _state, ~(int)WaitOutcome.Signalled);

    WaitOutcome IValueTaskSource<WaitOutcome>.GetResult(short token)
    {
        _core.GetResult(token);
        return TakeOutcome();
    }

    // The status is never "succeeded". Otherwise, a reader that polls could consume the result and reset the core while SetResult is still
    // running. With OnCompleted, it continues only after that.
    ValueTaskSourceStatus IValueTaskSource<WaitOutcome>.GetStatus(short token) => ValueTaskSourceStatus.Pending;

    void IValueTaskSource<WaitOutcome>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _core.OnCompleted(continuation, state, token, flags);

    /// <summary>Returns true for exactly one of the threads that try to end a wait.</summary>
    private bool TakeAwaited() => (Interlocked.And(ref _state, ~Awaited) & Awaited) != 0;

    private WaitOutcome TakeOutcome()
    {
        var outcomes = (WaitOutcome)(Interlocked.And(ref _state, ~(int)WaitOutcome.Signalled) & Outcomes);
        return outcomes >= WaitOutcome.Stopped ? WaitOutcome.Stopped
            : outcomes >= WaitOutcome.Released ? WaitOutcome.Released
            : outcomes >= WaitOutcome.Signalled ? WaitOutcome.Signalled
            : outcomes;
    }
}

/// <summary>
/// Completes waiters that were removed from an index. The writer completes the first ones itself, which is the fastest way for them. The
/// thread pool completes the others, so that the writer can continue.
/// </summary>
internal sealed class WakeUp : IThreadPoolWorkItem
{
    private const int AtOnce = 64;

    private readonly WatchIndex _index;
    private readonly WatchLink _woken;
    private readonly WaitOutcome _outcome;

    private WakeUp(WatchIndex index, WatchLink woken, WaitOutcome outcome)
    {
        _index = index;
        _woken = woken;
        _outcome = outcome;
    }

    public static void Start(WatchIndex index, WatchLink woken, WaitOutcome outcome)
    {
        if (CompleteSome(index, woken, outcome) == AtOnce)
        {
            index.BeginWakeUp();
            ThreadPool.UnsafeQueueUserWorkItem(new WakeUp(index, woken, outcome), preferLocal: false);
        }
    }

    public void Execute()
    {
        while (CompleteSome(_index, _woken, _outcome) == AtOnce)
        {
        }

        _index.EndWakeUp();
    }

    private static int CompleteSome(WatchIndex index, WatchLink woken, WaitOutcome outcome)
    {
        var batch = default(Batch);
        var count = index.Drain(woken, batch);
        foreach (var waiter in ((Span<Waiter?>)batch)[..count])
        {
            waiter!.Complete(outcome);
        }

        return count;
    }

    [InlineArray(AtOnce)]
    private struct Batch
    {
        private Waiter? _first;
    }
}
