using System.Diagnostics;

namespace NomadNodes.Benchmarks.Table;

/// <summary>The time from a write until blocked readers have its result.</summary>
internal static class ReaderMeasurements
{
    // A response is small, so it fits in the buffer of the connection.
    private const int BufferSize = 8 * 1024;

    internal static async Task RunAsync(TableOptions options)
    {
        await WakeOneAsync(options, options.IsShort ? 100 : 10_000);
        foreach (var readers in (int[])(options.IsShort ? [50] : [1_000, 10_000]))
        {
            await WakeAllAsync(options, readers);
        }
    }

    private static async Task WakeOneAsync(TableOptions options, int count)
    {
        await using var ours = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await ours.ScaleAsync(count);
        var ids = await ours.ListNodeIdsAsync();
        var node = WireResponse.Fetch(ours.Port, Requests.Get($"/v1/node/{ids[0]}"));
        await using var bare = await ServerProcess.StartBareAsync(node, isTuned: true);
        var (own, other) = (await WakeOneAsync(options, ours, ids), await WakeOneAsync(options, bare, ids));
        SpeedTable.Print(SpeedTable.Describe($"one write wakes its one reader, {count:N0} blocked"), own.Times, other.Times);
        SpeedTable.Print(SpeedTable.Describe($"memory with {count:N0} nodes and as many blocked readers"), own.Memory, other.Memory);
    }

    private static async Task<(string Times, string Memory)> WakeOneAsync(TableOptions options, ServerProcess server, List<string> ids)
    {
        var readers = BlockOnNodes(server, ids, ids.Count);
        using var writer = new LoadConnection(server.Port);
        var times = new List<double>();
        var writes = options.IsShort ? 20 : 2_000;
        // Only the last of three rounds counts. In the others, .NET optimizes the code.
        for (var i = 0; i < 3 * writes; i++)
        {
            if (i % writes == 0)
            {
                times.Clear();
                await server.WaitUntilIdleAsync();
            }

            var number = i * 7919 % ids.Count;
            var start = Stopwatch.GetTimestamp();
            writer.Send(Requests.Eligibility(ids[number], isEligible: false));
            readers[number].ReadAnswer();
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            writer.ReadAnswer();
            Block(readers[number], ids[number]);
        }

        var memory = server.Memory;
        await CloseAsync(server, readers);
        return (SpeedTable.Describe($"p50 {SpeedTable.Median(times):0.00} ms, p99 {SpeedTable.Percentile99(times):0.00} ms"), memory);
    }

    private static async Task WakeAllAsync(TableOptions options, int count)
    {
        await using var ours = await ServerProcess.StartOursAsync(options, "--Data:Directory=", "--Seed=empty");
        await ours.ScaleAsync(1);
        var id = (await ours.ListNodeIdsAsync())[0];
        await using var bare = await ServerProcess.StartBareAsync(WireResponse.Fetch(ours.Port, Requests.Get("/v1/nodes")), isTuned: true);
        var (own, other) = (await WakeAllAsync(options, ours, id, count), await WakeAllAsync(options, bare, id, count));
        SpeedTable.Print(
            SpeedTable.Describe($"one write wakes {count:N0} list readers, the last"),
            SpeedTable.Describe($"{own:0} ms"),
            SpeedTable.Describe($"{other:0} ms"),
            SpeedTable.Describe($"{own / other:0.0} times"));
    }

    private static async Task<double> WakeAllAsync(TableOptions options, ServerProcess server, string id, int count)
    {
        var readers = Connect(server.Port, count);
        foreach (var reader in readers)
        {
            reader.Send(Requests.Get("/v1/nodes"));
            reader.ReadAnswer();
        }

        using var writer = new LoadConnection(server.Port);
        var times = new List<double>();
        for (var i = 0; i < options.Rounds; i++)
        {
            readers.ForEach(reader => reader.Send(Requests.Get($"/v1/nodes?index={reader.Index}&wait=10m")));
            // The last ones must block before the write.
            await server.WaitUntilIdleAsync();
            var start = Stopwatch.GetTimestamp();
            writer.Send(Requests.Eligibility(id, isEligible: i % 2 == 1));
            readers.ForEach(reader => reader.ReadAnswer());
            times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            writer.ReadAnswer();
        }

        await CloseAsync(server, readers);
        return SpeedTable.Median(times);
    }

    /// <summary>Connects readers that each read a node and then wait for its next change.</summary>
    internal static List<LoadConnection> BlockOnNodes(ServerProcess server, List<string> ids, int count)
    {
        var readers = Connect(server.Port, count);
        for (var i = 0; i < count; i++)
        {
            var id = ids[i % ids.Count];
            readers[i].Send(Requests.Get($"/v1/node/{id}"));
            readers[i].ReadAnswer();
            Block(readers[i], id);
        }

        return readers;
    }

    internal static Task CloseAsync(ServerProcess server, List<LoadConnection> readers)
    {
        readers.ForEach(reader => reader.Dispose());
        return server.WaitUntilIdleAsync();
    }

    private static void Block(LoadConnection reader, string id) =>
        reader.Send(Requests.Get($"/v1/node/{id}?index={reader.Index}&wait=10m"));

    private static List<LoadConnection> Connect(int port, int count) =>
        [.. Enumerable.Range(0, count).Select(_ => new LoadConnection(port, [], BufferSize))];
}
