using System.Diagnostics;

namespace NomadNodes.Benchmarks.Table;

/// <summary>What one server did in one round.</summary>
/// <param name="Rate">Answers a second.</param>
/// <param name="Megabytes">A second, over the wire.</param>
/// <param name="P50">Milliseconds.</param>
/// <param name="P99">Milliseconds.</param>
internal sealed record LoadRound(double Rate, double Megabytes, double P50, double P99)
{
    /// <summary>Prints the rates of both servers. They take turns, so that whatever else the machine does slows down both alike.</summary>
    internal static void Compare(
        TableOptions options, string work, ServerProcess ours, ServerProcess bare, Func<int, byte[][]> requestsOf, int connections)
    {
        LoadRound Measure(ServerProcess server) => Run(server.Port, requestsOf, connections, options.Seconds);

        WarmUp(options, ours, requestsOf);
        WarmUp(options, bare, requestsOf);
        var rounds = Enumerable.Range(0, options.Rounds).Select(_ => (Ours: Measure(ours), Bare: Measure(bare))).ToList();
        var own = MedianOf(rounds.ConvertAll(round => round.Ours));
        SpeedTable.Print(
            work,
            SpeedTable.Describe($"{own.Rate:N0}/s, p99 {own.P99:0.0} ms"),
            SpeedTable.Describe($"{SpeedTable.Median(rounds.Select(round => round.Bare.Rate)):N0}/s"),
            SpeedTable.Describe($"{SpeedTable.Median(rounds.Select(round => round.Ours.Rate / round.Bare.Rate)):P0}"));
    }

    /// <summary>Sends load until the code is optimized. More connections would take the processor away from the compiler.</summary>
    internal static void WarmUp(TableOptions options, ServerProcess server, Func<int, byte[][]> requestsOf) =>
        Run(server.Port, requestsOf, connections: 2, options.WarmUpSeconds);

    /// <param name="port">The port of the server.</param>
    /// <param name="requestsOf">Gets the requests that a connection sends in turns.</param>
    /// <param name="connections">The number of connections.</param>
    /// <param name="seconds">The length of the round.</param>
    internal static LoadRound Run(int port, Func<int, byte[][]> requestsOf, int connections, double seconds)
    {
        var clients = Enumerable.Range(0, connections).Select(number => new LoadConnection(port, requestsOf(number))).ToList();
        var start = Stopwatch.GetTimestamp();
        var until = start + (long)(seconds * Stopwatch.Frequency);
        var threads = clients.ConvertAll(client => new Thread(() => client.Run(until)));
        threads.ForEach(thread => thread.Start());
        threads.ForEach(thread => thread.Join());
        var elapsed = Stopwatch.GetElapsedTime(start).TotalSeconds;
        clients.ForEach(client => client.Dispose());
        var times = clients.SelectMany(client => client.Times).Order().ToArray();
        return new(
            times.Length / elapsed,
            clients.Sum(client => client.Bytes) / elapsed / 1e6,
            Milliseconds(times[times.Length / 2]),
            Milliseconds(times[times.Length * 99 / 100]));
    }

    /// <summary>Of each figure by itself.</summary>
    internal static LoadRound MedianOf(IReadOnlyList<LoadRound> rounds) => new(
        SpeedTable.Median(rounds.Select(round => round.Rate)),
        SpeedTable.Median(rounds.Select(round => round.Megabytes)),
        SpeedTable.Median(rounds.Select(round => round.P50)),
        SpeedTable.Median(rounds.Select(round => round.P99)));

    private static double Milliseconds(long ticks) => ticks * 1000.0 / Stopwatch.Frequency;
}
