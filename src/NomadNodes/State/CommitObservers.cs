namespace NomadNodes.State;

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

/// <summary>Receives each commit from the writer, after readers can see it. The methods must be fast and must not throw.</summary>
internal interface ICommitObserver
{
    void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes);

    /// <summary>Called after the whole state was replaced.</summary>
    void OnReplaced(Snapshot snapshot);
}
