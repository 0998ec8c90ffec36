using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Benchmarks.Storage;
using NomadNodes.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>Writes that are on the disk before their responses, beside what the storage and the disk can do alone.</summary>
internal static class WriteMeasurements
{
    // A generated node with ten events.
    private const int NodeBytes = 6000;

    internal static async Task RunAsync(TableOptions options)
    {
        using var scratch = new ScratchDirectory();
        await using var ours = await ServerProcess.StartOursAsync(options, $"--Data:Directory={scratch.Path}", "--Seed=empty");
        var registrations = new List<double>();
        for (var i = 0; i < (options.IsShort ? 1 : 5); i++)
        {
            await ours.WaitUntilIdleAsync();
            var start = Stopwatch.GetTimestamp();
            await ours.ScaleAsync(options.Nodes);
            registrations.Add(Stopwatch.GetElapsedTime(start).TotalSeconds);
            await ours.ScaleAsync(0);
        }

        SpeedTable.Print(
            SpeedTable.Describe($"register {options.Nodes:N0} nodes, first and later"),
            SpeedTable.Describe(
                $"{registrations[0]:0.00} s, {SpeedTable.Median(registrations.Skip(1).DefaultIfEmpty(registrations[0])):0.00} s"));
        await ours.ScaleAsync(options.Nodes);
        var nodes = await ours.SendAsync(HttpMethod.Get, "/v1/nodes");
        await using var inMemory = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await inMemory.ScaleAsync(options.Nodes);
        using var sqlite = SqliteStorage.Open(new SqliteStorageOptions(Path.Combine(scratch.Path, "alone")), NullLogger.Instance);
        foreach (var connections in (int[])[1, 64])
        {
            byte[][] RequestsOf(int number)
            {
                var id = nodes[number].GetProperty("ID").GetString()!;
                return [Requests.Eligibility(id, isEligible: false), Requests.Eligibility(id, isEligible: true)];
            }

            LoadRound Measure() => LoadRound.Run(ours.Port, RequestsOf, connections, options.Seconds);
            LoadRound.Run(ours.Port, RequestsOf, connections, 2 * options.WarmUpSeconds);
            var rounds = Enumerable.Range(0, options.Rounds)
                .Select(_ => (Ours: Measure(), Rows: RowsPerSecond(sqlite, connections, options.Seconds)))
                .ToList();
            var own = LoadRound.MedianOf(rounds.ConvertAll(round => round.Ours));
            SpeedTable.Print(
                SpeedTable.Describe($"durable writes, {connections} connection{(connections == 1 ? "" : "s")}"),
                SpeedTable.Describe($"{own.Rate:N0}/s, p99 {own.P99:0.0} ms"),
                SpeedTable.Describe($"{SpeedTable.Median(rounds.Select(round => round.Rows)):N0}/s in the storage alone"),
                SpeedTable.Describe($"{SpeedTable.Median(rounds.Select(round => round.Ours.Rate / round.Rows)):P0}"));
            LoadRound.Run(inMemory.Port, RequestsOf, connections, options.WarmUpSeconds);
            var unsaved =
                LoadRound.MedianOf(rounds.ConvertAll(_ => LoadRound.Run(inMemory.Port, RequestsOf, connections, options.Seconds)));
            SpeedTable.Print("the same in memory", SpeedTable.Describe($"{unsaved.Rate:N0}/s, p99 {unsaved.P99:0.0} ms"));
        }

        var syncs = SpeedTable.Median(Enumerable.Range(0, options.Rounds).Select(_ => SyncsPerSecond(scratch.Path, options.Seconds)));
        SpeedTable.Print("syncs of one page on this disk", "", SpeedTable.Describe($"{syncs:N0}/s"));
    }

    /// <summary>Saves finished documents of the size of a node, as many in a transaction as there are connections.</summary>
    private static double RowsPerSecond(SqliteStorage storage, int rows, double seconds)
    {
        StorageBatch[] batches = [Batches.Of(1, rows, keys: rows, NodeBytes), Batches.Of(2, rows, keys: rows, NodeBytes)];
        var (start, count) = (Stopwatch.GetTimestamp(), 0);
        while (Stopwatch.GetElapsedTime(start).TotalSeconds < seconds)
        {
            storage.Save(batches[count++ % batches.Length]);
        }

        return rows * count / Stopwatch.GetElapsedTime(start).TotalSeconds;
    }

    private static double SyncsPerSecond(string directory, double seconds)
    {
        var path = Path.Combine(directory, "sync");
        var block = new byte[4096];
        using var file = File.OpenHandle(path, FileMode.Create, FileAccess.Write, preallocationSize: 1 << 20);
        var (start, count) = (Stopwatch.GetTimestamp(), 0);
        while (Stopwatch.GetElapsedTime(start).TotalSeconds < seconds)
        {
            RandomAccess.Write(file, block, count % 200 * (long)block.Length);
            RandomAccess.FlushToDisk(file);
            count++;
        }

        return count / Stopwatch.GetElapsedTime(start).TotalSeconds;
    }
}
