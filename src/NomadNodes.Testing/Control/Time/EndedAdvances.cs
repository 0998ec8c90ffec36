namespace NomadNodes.Testing.Control;

/// <summary>Counts the calls that have let time pass, in all clusters of a server. A sweep uses it to judge a run.</summary>
internal sealed class EndedAdvances
{
    private int _count;

    public int Count => Volatile.Read(ref _count);

    /// <summary>Gets or sets whether a call that takes steps has begun. It can end before its first step, if the service does.</summary>
    public bool HasBegunSteps { get; set; }

    public void Add() => Interlocked.Increment(ref _count);
}
