using System.Diagnostics;

namespace NomadNodes.Benchmarks.Measurements;

/// <summary>The time from a write until the last blocked reader of a list with one node has its response.</summary>
internal static class BlockedReaders
{
    internal static Measurement WakeAll(int readers) => new(
        "readers",
        WarmUps: 1,
        Rounds: 5,
        [Row.Milliseconds($"one write wakes {readers:N0} blocked list readers")],
        folder => WakeAllAsync(folder, readers));

    private static async IAsyncEnumerable<double[]> WakeAllAsync(string folder, int count)
    {
        using var server = await ServerProcess.StartAsync(folder, "--Seed=empty");
        await server.GenerateNodesAsync(1);
        for (var isEligible = false; ; isEligible = !isEligible)
        {
            // Each round has new connections, because those of two programs together can exceed the limit of open files.
            var readers = new List<Connection>();
            double time;
            try
            {
                var node = (await server.GetAsync("/v1/nodes"))[0]!;
                await BlockAsync(server, readers, count, (ulong)node["ModifyIndex"]!);
                var start = Stopwatch.GetTimestamp();
                var write = server.PutAsync(
                    $"/v1/node/{node["ID"]}/eligibility", $$"""{"Eligibility": "{{(isEligible ? "eligible" : "ineligible")}}"}""");
                readers.ForEach(reader => reader.ReadResponse());
                time = Stopwatch.GetElapsedTime(start).TotalMilliseconds;
                await write;
            }
            finally
            {
                readers.ForEach(reader => reader.Dispose());
            }

            await server.WaitUntilIdleAsync();
            yield return [time];
        }
    }

    private static async Task BlockAsync(ServerProcess server, List<Connection> readers, int count, ulong index)
    {
        var (first, blocking) = (Connection.Get("/v1/nodes"), Connection.Get($"/v1/nodes?index={index}&wait=10m"));
        while (readers.Count < count)
        {
            var reader = new Connection(server.Port, bufferSize: 4096);
            readers.Add(reader);
            reader.Send(first);
            reader.ReadResponse();
            reader.Send(blocking);
        }

        await server.WaitUntilIdleAsync();
        if (readers.Exists(reader => reader.HasResponse))
        {
            throw new InvalidOperationException("A reader got its response before the write.");
        }
    }
}
