using NomadNodes.Errors;

namespace NomadNodes.State;

/// <summary>
/// The ambient inputs of a write. They flow with the execution context, so that endpoints and services need not pass them on. Each store
/// has its own, so a request that also writes to another cluster, as a rehearsal does, takes none of them there.
/// <list type="bullet">
/// <item>RequestRecorder sets <see cref="Cause"/>, so that the history and the hints can name the request behind a change.</item>
/// <item>TrafficMiddleware calls <see cref="RejectAfterReset"/>, so that a late write of one test does not reach the next test.</item>
/// <item>SimulationLoop sets <see cref="IsSimulated"/>, so that <see cref="StateStore.OutsideWrites"/> leaves out its own writes.</item>
/// </list>
/// The only ambient input of a read is <see cref="ServerCall.Current"/>, which ClientCalls sets.
/// </summary>
internal sealed class WriteContext
{
    private readonly AsyncLocal<WriteCause?> _cause = new();
    private readonly AsyncLocal<int?> _resetsAtArrival = new();
    private readonly AsyncLocal<bool> _isSimulated = new();
    private volatile int _resets;

    /// <summary>Gets or sets the request to which the writes of the current flow belong.</summary>
    public WriteCause? Cause { get => _cause.Value; set => _cause.Value = value; }

    public bool IsSimulated { get => _isSimulated.Value; set => _isSimulated.Value = value; }

    /// <summary>
    /// Lets the writes of the current flow fail after the next reset. A request can wait for a long time before it writes: for its body,
    /// a fault rule or a leader.
    /// </summary>
    public void RejectAfterReset() => _resetsAtArrival.Value = _resets;

    public void NoteReset() => Interlocked.Increment(ref _resets);

    /// <summary>Adds the check of <see cref="RejectAfterReset"/> to a write, because the writer runs it outside the current flow.</summary>
    public Func<WriteTransaction, TResult> Guard<TResult>(Func<WriteTransaction, TResult> write) => _resetsAtArrival.Value is { } resets
        ? transaction => resets == _resets ? write(transaction) : throw new WaitFailedException(RequestErrors.NoLeader)
        : write;
}
