using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Storage;

namespace NomadNodes.Benchmarks.Storage;

/// <summary>
/// Measures saving batches with a full sync, and loading. It does not use BenchmarkDotNet, because a run of a fixed length shows the
/// syncs of the disk as well.
/// </summary>
internal static class StorageTimes
{
    private const int StoredRows = 10_000;
    private static readonly TimeSpan Length = TimeSpan.FromSeconds(4);

    internal static void Run()
    {
        using var directory = new ScratchDirectory();
        using var storage = SqliteStorage.Open(new SqliteStorageOptions(directory.Path), NullLogger.Instance);
        storage.Save(Batches.Of(1, StoredRows, StoredRows));
        foreach (var size in new[] { 1, 64, 1000 })
        {
            TimeSaves(storage, size);
        }

        foreach (var turn in new[] { "first", "second" })
        {
            var start = Stopwatch.GetTimestamp();
            var rows = storage.Load().Tables[StateTables.Nodes].Count();
            Console.WriteLine($"{turn} load of {rows} rows: {Stopwatch.GetElapsedTime(start).TotalMilliseconds:0} ms");
        }
    }

    private static void TimeSaves(SqliteStorage storage, int size)
    {
        var times = new List<double>();
        var allocated = 0L;
        var start = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(start) < Length)
        {
            var batch = Batches.Of((ulong)times.Count + 2, size, StoredRows);
            allocated -= GC.GetAllocatedBytesForCurrentThread();
            var one = Stopwatch.GetTimestamp();
            storage.Save(batch);
            times.Add(Stopwatch.GetElapsedTime(one).TotalMilliseconds);
            allocated += GC.GetAllocatedBytesForCurrentThread();
        }

        times.Sort();
        Console.WriteLine(
            $"batch of {size,-5} n {times.Count,6}  mean {times.Average(),8:0.000} ms  p50 {times[times.Count / 2],8:0.000} ms  " +
            $"p99 {times[times.Count * 99 / 100],8:0.000} ms  max {times[^1],8:0.0} ms  allocated {allocated / times.Count / 1024,7} KB");
    }
}
