using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Settings;
using NomadNodes.Storage;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Storage;

/// <summary>A data directory of one test, deleted at its end.</summary>
internal sealed class StorageDirectory : IDisposable
{
    internal string Path { get; } = Directory.CreateTempSubdirectory("nomadnodes-test-").FullName;

    internal string Database => System.IO.Path.Combine(Path, SqliteStorage.DatabaseFile);

    internal SqliteStorage Open(Func<SqliteStorageOptions, SqliteStorageOptions>? change = null, ILogger? log = null)
    {
        // Tests kill no machine: without sync they are as telling and faster.
        var options = new SqliteStorageOptions(Path) { Synchronous = Durability.Off };
        return SqliteStorage.Open(change is null ? options : change(options), log ?? NullLogger.Instance);
    }

    /// <summary>Reads the state as the next start of the server does.</summary>
    internal StoredState Reload()
    {
        using var storage = Open();
        var state = storage.Load();
        state = state with { Tables = state.Tables.ToDictionary(table => table.Key, table => table.Value.ToList().AsEnumerable()) };
        storage.Accept();
        return state;
    }

    internal List<string> WarningsOfStart()
    {
        using var log = new ListLogger();
        using var storage = Open(log: log);
        storage.Load();
        storage.Accept();
        return log.Warnings;
    }

    internal void Store(params StorageBatch[] batches)
    {
        using var storage = Open();
        foreach (var batch in batches)
        {
            storage.Save(batch);
        }
    }

    internal byte[] ReadDatabase() => File.ReadAllBytes(Database);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
