namespace NomadNodes.State;

/// <summary>Receives each commit from the writer, after readers can see it. The methods must be fast.</summary>
internal interface ICommitObserver
{
    void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes);

    /// <summary>Called with the first state and after a replacement. What the observer has derived from commits is outdated.</summary>
    void OnReplaced(Snapshot snapshot)
    {
    }
}
