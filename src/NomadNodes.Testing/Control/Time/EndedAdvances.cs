namespace NomadNodes.Testing.Control;

/// <summary>Counts the calls that have let time pass, in all clusters of a server. A sweep uses it to judge a run.</summary>
internal sealed class EndedAdvances
{
    private int _count;
    private volatile bool _isAnyInSteps;

    public int Count => Volatile.Read(ref _count);

    /// <summary>Gets whether one of the calls was made to take steps. It may have ended before the first one.</summary>
    public bool IsAnyInSteps => _isAnyInSteps;

    public void Add() => Interlocked.Increment(ref _count);

    public void AddInSteps()
    {
        _isAnyInSteps = true;
        Add();
    }
}
