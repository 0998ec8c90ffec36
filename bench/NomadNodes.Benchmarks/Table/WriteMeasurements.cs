using System.Diagnostics;
using NomadNodes.Benchmarks.Storage;

namespace NomadNodes.Benchmarks.Table;

/// <summary>Writes that are on the disk before their responses, beside a bare server with the same storage.</summary>
internal static class WriteMeasurements
{
    internal static async Task RunAsync(TableOptions options)
    {
        using var scratch = new ScratchDirectory();
        await using var ours = await ServerProcess.StartOursAsync(options, $"--Data:Directory={scratch.Path}", "--Seed=empty");
        // This changes nothing. It keeps the start of the HTTP client and its serializer out of the first measurement.
        await ours.ScaleAsync(0);
        var registrations = new List<double>();
        for (var i = 0; i < (options.IsShort ? 1 : 5); i++)
        {
            await ours.WaitUntilIdleAsync();
            var start = Stopwatch.GetTimestamp();
            await ours.ScaleAsync(options.Nodes);
            registrations.Add(Stopwatch.GetElapsedTime(start).TotalSeconds);
            await ours.ScaleAsync(0);
        }

        await ours.WaitUntilIdleAsync();
        var saving = SpeedTable.Median(
            Enumerable.Range(0, registrations.Count).Select(i => BareWriter.SecondsToSave($"{scratch.Path}/fleet-{i}", options.Nodes)));
        SpeedTable.Print(
            SpeedTable.Describe($"register {options.Nodes:N0} nodes, first and later"),
            SpeedTable.Describe(
                $"{registrations[0]:0.00} s, {SpeedTable.Median(registrations.Skip(1).DefaultIfEmpty(registrations[0])):0.00} s"),
            SpeedTable.Describe($"{saving:0.00} s"),
            SpeedTable.Describe($"{registrations[0] / saving:0.0} times at first"));
        await ours.ScaleAsync(options.Nodes);
        var ids = await ours.ListNodeIdsAsync();
        await using var inMemory = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await inMemory.ScaleAsync(options.Nodes);
        var sample = WireResponse.Fetch(ours.Port, Requests.Eligibility(ids[0], isEligible: false));
        await using var bare = await ServerProcess.StartBareAsync(sample, isTuned: true, $"{scratch.Path}/bare");
        foreach (var connections in (int[])[1, 64])
        {
            byte[][] RequestsOf(int number) => Requests.ToggleEligibility(ids[number]);
            var name = SpeedTable.Describe($"durable writes, {connections} connection{(connections == 1 ? "" : "s")}");
            LoadRound.Compare(options, name, ours, bare, RequestsOf, connections);
            LoadRound.WarmUp(options, inMemory, RequestsOf);
            LoadRound Measure(int port) => LoadRound.Run(port, RequestsOf, connections, options.Seconds);
            var unsaved = LoadRound.MedianOf([.. Enumerable.Repeat(inMemory.Port, options.Rounds).Select(Measure)]);
            SpeedTable.Print("the same in memory", SpeedTable.Describe($"{unsaved.Rate:N0}/s, p99 {unsaved.P99:0.0} ms"));
        }

        var syncs = SpeedTable.Median(Enumerable.Range(0, options.Rounds).Select(_ => SyncsPerSecond(scratch.Path, options.Seconds)));
        SpeedTable.Print("syncs of one page on this disk", "", SpeedTable.Describe($"{syncs:N0}/s"));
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
