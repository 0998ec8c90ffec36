using System.Diagnostics;

namespace NomadNodes.Benchmarks.Measurements;

/// <summary>Reads per second from a cluster that does not change. Each connection sends a request when it has the last response.</summary>
internal static class Reads
{
    internal static Measurement EachNode(int nodes, bool isShort) =>
        Create("node", $"read each of {nodes:N0} nodes in turn", nodes, 32, ids => ids.Select(id => $"/v1/node/{id}"), isShort);

    internal static Measurement List(int nodes, bool isShort) =>
        Create("list", $"read the list of {nodes:N0} nodes", nodes, 4, _ => ["/v1/nodes"], isShort);

    private static Measurement Create(
        string name, string work, int nodes, int connections, Func<List<string>, IEnumerable<string>> getPaths, bool isShort)
    {
        var round = TimeSpan.FromSeconds(isShort ? 0.05 : 0.5);
        return new(name, WarmUps: 1, Rounds: 5, [Row.Rate($"{work}, {connections} connections")], ReadAsync);

        async IAsyncEnumerable<double[]> ReadAsync(string folder)
        {
            using var server = await ServerProcess.StartAsync(folder, "--Seed=empty");
            await server.GenerateNodesAsync(nodes);
            var requests = getPaths(await server.ListNodeIdsAsync()).Select(Connection.Get).ToArray();
            // .NET needs some seconds to optimize the server's code. More connections would take the processor away from the compiler.
            await MeasureRateAsync(server, requests, connections: 1, round * 10);
            while (true)
            {
                yield return [await MeasureRateAsync(server, requests, connections, round)];
            }
        }
    }

    private static async Task<double> MeasureRateAsync(ServerProcess server, byte[][] requests, int connections, TimeSpan duration)
    {
        var start = Stopwatch.GetTimestamp();
        var sent = 0;
        await Task.WhenAll(Enumerable.Range(0, connections).Select(_ => Task.Factory.StartNew(Read, TaskCreationOptions.LongRunning)));
        return sent / Stopwatch.GetElapsedTime(start).TotalSeconds;

        void Read()
        {
            using var connection = new Connection(server.Port, bufferSize: 256 * 1024);
            do
            {
                connection.Send(requests[Interlocked.Increment(ref sent) % requests.Length]);
                connection.ReadResponse();
            }
            while (Stopwatch.GetElapsedTime(start) < duration);
        }
    }
}
