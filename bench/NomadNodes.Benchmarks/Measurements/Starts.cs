using System.Diagnostics;

namespace NomadNodes.Benchmarks.Measurements;

/// <summary>The time until a test has a server.</summary>
internal static class Starts
{
    /// <param name="servers">The number of servers in a round, whose mean time counts.</param>
    internal static Measurement InProcess(int servers) => new(
        "fixture",
        WarmUps: 2,
        Rounds: 11,
        [Row.Milliseconds("a further server in a test's process: start, one request, dispose")],
        folder => StartInProcessAsync(folder, servers));

    internal static Measurement OfProgram() => new(
        "start",
        WarmUps: 1,
        Rounds: 9,
        [Row.Milliseconds("the program's start in memory, until the first response")],
        StartProgramAsync);

    private static async IAsyncEnumerable<double[]> StartInProcessAsync(string folder, int servers)
    {
        var library = new ServerLibrary(folder, "--Data:Directory=", "--Http:Port=0", "--Seed=empty", "--Log:Level=off");
        while (true)
        {
            var start = Stopwatch.GetTimestamp();
            for (var i = 0; i < servers; i++)
            {
                var (server, address) = await library.StartAsync();
                await using (server)
                {
                    using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = address };
                    await client.GetStringAsync("/v1/nodes");
                }
            }

            yield return [Stopwatch.GetElapsedTime(start).TotalMilliseconds / servers];
        }
    }

    private static async IAsyncEnumerable<double[]> StartProgramAsync(string folder)
    {
        while (true)
        {
            var start = Stopwatch.GetTimestamp();
            var server = await ServerProcess.StartAsync(folder);
            var time = Stopwatch.GetElapsedTime(start);
            // Its work in the background would slow down the next start.
            server.Dispose();
            yield return [time.TotalMilliseconds];
        }
    }
}
