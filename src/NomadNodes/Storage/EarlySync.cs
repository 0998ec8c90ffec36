namespace NomadNodes.Storage;

/// <summary>Syncs the log in the background while a large batch is written, so that its commit waits only for the last part.</summary>
internal static class EarlySync
{
    /// <summary>The size of the documents between two syncs.</summary>
    internal const int Interval = 4 << 20;

    /// <summary>
    /// Returns the same rows, and then waits for the last sync. Errors are left to the commit: Linux (4.13 or later) reports a failed write
    /// to each open descriptor of the file, so also to that of SQLite.
    /// </summary>
    internal static IEnumerable<RowChange> During(IEnumerable<RowChange> rows, Action sync)
    {
        var (syncing, unsynced) = (Task.CompletedTask, 0L);
        try
        {
            foreach (var row in rows)
            {
                yield return row;
                unsynced += row.Document.Length;
                if (unsynced >= Interval && syncing.IsCompleted)
                {
                    unsynced = 0;
                    // The thread pool creates the next documents, and must not wait for the disk.
                    syncing = Task.Factory.StartNew(sync, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
                }
            }
        }
        finally
        {
            syncing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }
    }
}
