namespace NomadNodes.State;

/// <summary>Notifies the observers of a store in their order. The exception of one reaches neither the writer nor the others.</summary>
internal sealed class StateObservers(
    FailedParts failed, IReadOnlyList<IWriteObserver> writes, params IReadOnlyList<ICommitObserver> commits)
{
    public void OnWritten(WriteRecord write)
    {
        foreach (var observer in writes)
        {
            failed.Notify(observer, write, static (observer, write) => observer.OnWritten(write));
        }
    }

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        foreach (var commit in commits)
        {
            failed.Notify(commit, (snapshot, changes), static (observer, batch) => observer.OnCommitted(batch.snapshot, batch.changes));
        }
    }

    public void OnReplaced(Snapshot snapshot)
    {
        foreach (var commit in commits)
        {
            failed.Notify(commit, snapshot, static (observer, snapshot) => observer.OnReplaced(snapshot));
        }
    }
}
