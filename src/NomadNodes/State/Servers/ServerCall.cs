using NomadNodes.Errors;

namespace NomadNodes.State;

/// <summary>
/// A request that the <see cref="ServerCondition"/> affects or can affect later. It flows with the execution context, so that endpoints,
/// services and queries need not know of conditions. Other requests have none.
/// </summary>
internal abstract class ServerCall
{
    private static readonly AsyncLocal<ServerCall?> Ambient = new();

    private Waiter? _waiter;
    private volatile ApiError? _failure;
    private volatile bool _isEnded;

    public static ServerCall? Current => Ambient.Value;

    /// <summary>Gets which state the request reads.</summary>
    public abstract StateView View { get; }

    /// <summary>Gets whether new writes do not reach that state.</summary>
    public abstract bool IsBehind { get; }

    /// <summary>Gets whether the server that responds knows a leader.</summary>
    public abstract bool KnowsLeader { get; }

    /// <summary>Gets whether a blocking query continues to wait after its client has left.</summary>
    public abstract bool OutlivesClient { get; }

    /// <summary>Gets the error that has ended the wait, or null.</summary>
    public ApiError? Failure => _failure;

    /// <summary>Gets whether a reset has ended the wait.</summary>
    protected bool IsReleased => _waiter?.IsReleased is true;

    /// <summary>Runs a query as the control API would, which reads the newest state.</summary>
    public static TResult RunOutside<TResult>(IBlockingQuery<TResult> query)
    {
        var call = Ambient.Value;
        Ambient.Value = null;
        try
        {
            return query.Run();
        }
        finally
        {
            Ambient.Value = call;
        }
    }

    /// <summary>Makes this the call of the current asynchronous flow.</summary>
    public void MakeCurrent() => Ambient.Value = this;

    /// <summary>Passes the request to the leader if it needs one. Returns null if it can continue.</summary>
    public abstract ApiError? Forward();

    /// <summary>Returns an error as the client receives it.</summary>
    public abstract ApiError Relay(ApiError error);

    /// <summary>Gets what a read with a result of the index reports.</summary>
    public abstract LeaderContact ContactFor(ulong index);

    /// <summary>Gets the header X-Nomad-Index of a read with a result of the index.</summary>
    public abstract ulong ReportedIndexFor(ulong index);

    /// <summary>Ends the wait of a blocking query, also one that has yet to begin.</summary>
    /// <param name="failure">The error to respond with, or null for the last result.</param>
    public void EndWait(ApiError? failure)
    {
        _failure = failure;
        _isEnded = true;
        Interlocked.Exchange(ref _waiter, null)?.Complete(WaitOutcome.Stopped);
    }

    public virtual void BeginWait(Waiter waiter)
    {
        Interlocked.Exchange(ref _waiter, waiter);
        if (_isEnded)
        {
            waiter.Complete(WaitOutcome.Stopped);
        }
    }
}

/// <summary>The state that a request reads. All are the same on a server in good health.</summary>
internal enum StateView
{
    Newest,

    /// <summary>What the leader has committed. Without a quorum, it commits nothing.</summary>
    Committed,

    /// <summary>The copy of the server that was asked, which can also lag.</summary>
    OwnCopy,
}
