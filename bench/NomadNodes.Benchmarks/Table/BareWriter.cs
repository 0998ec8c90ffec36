using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Benchmarks.Storage;
using NomadNodes.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>
/// The least work that a durable write needs: one thread saves a finished document for each waiting request, in one transaction. It does
/// not parse, apply or serialize anything. The documents keep their size, which is the best case for SQLite.
/// </summary>
internal sealed class BareWriter : IDisposable
{
    // A generated node with ten events.
    private const int NodeBytes = 5700;

    // The average of generated nodes after their registration.
    private const int NewNodeBytes = 4400;

    private readonly BlockingCollection<(string Key, TaskCompletionSource Saved)> _waiting = [];
    private readonly byte[][] _documents = [Batches.Document(0, NodeBytes), Batches.Document(1, NodeBytes)];
    private readonly Dictionary<string, int> _versions = [];
    private readonly SqliteStorage _storage;
    private readonly Thread _thread;

    internal BareWriter(string directory)
    {
        _storage = SqliteStorage.Open(new SqliteStorageOptions(directory), NullLogger.Instance);
        _thread = new Thread(Run);
        _thread.Start();
    }

    /// <summary>Saves finished documents of new nodes in a new directory, in one transaction.</summary>
    internal static double SecondsToSave(string directory, int nodes)
    {
        using var storage = SqliteStorage.Open(new SqliteStorageOptions(directory), NullLogger.Instance);
        // The first write of a server also marks the database.
        storage.Save(new StorageBatch(1, [], [], new Dictionary<string, string>()));
        var document = Batches.Document(0, NewNodeBytes);
        var keys = Enumerable.Range(0, nodes).Select(Batches.Key).Order(StringComparer.Ordinal);
        RowChange[] rows = [.. keys.Select(key => new RowChange(StateTables.Nodes, new(key, 2, 2, document)))];
        var start = Stopwatch.GetTimestamp();
        storage.Save(new StorageBatch(2, rows, [new TableIndex(StateTables.Nodes, 2)], new Dictionary<string, string>()));
        return Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    internal Task SaveAsync(string key)
    {
        var saved = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiting.Add((key, saved));
        return saved.Task;
    }

    public void Dispose()
    {
        _waiting.CompleteAdding();
        _thread.Join();
        _waiting.Dispose();
        _storage.Dispose();
    }

    private void Run()
    {
        for (var index = 1UL; _waiting.TryTake(out var first, Timeout.Infinite); index++)
        {
            List<(string Key, TaskCompletionSource Saved)> writes = [first];
            while (_waiting.TryTake(out var next))
            {
                writes.Add(next);
            }

            var rows = writes.ConvertAll(write => new RowChange(StateTables.Nodes, new(write.Key, 1, index, NextDocument(write.Key))));
            _storage.Save(new StorageBatch(index, rows, [new TableIndex(StateTables.Nodes, index)], new Dictionary<string, string>()));
            writes.ForEach(write => write.Saved.SetResult());
        }
    }

    // SQLite would not write a document that is the same as before.
    private byte[] NextDocument(string key) => _documents[_versions[key] = 1 - _versions.GetValueOrDefault(key)];
}
