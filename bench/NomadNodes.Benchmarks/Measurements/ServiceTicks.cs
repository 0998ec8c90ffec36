using System.Diagnostics;
using NomadNodes.Testing;

namespace NomadNodes.Benchmarks.Measurements;

/// <summary>The real time that a test of a service with a timer takes.</summary>
internal static class ServiceTicks
{
    internal static Measurement For(TimeSpan span) => new(
        "ticks",
        WarmUps: 0,
        Rounds: 3,
        [Row.Milliseconds($"{span.TotalMinutes:N0} minutes of a service that reads the nodes every 30 s, on `Clock.Provider`")],
        folder => RunAsync(folder, span));

    private static async IAsyncEnumerable<double[]> RunAsync(string folder, TimeSpan span)
    {
        while (true)
        {
            using var server = await ServerProcess.StartAsync(folder, "--Clock:Mode=manual", "--Seed=empty", "--Log:Level=off");
            await server.GenerateNodesAsync(3);
            // An older program cannot share its clock.
            yield return [(await server.GetAsync("/_emulator/clock"))["Elapsed"] is null ? double.NaN : await MeasureAsync(server, span)];
        }
    }

    private static async Task<double> MeasureAsync(ServerProcess server, TimeSpan span)
    {
        await using var nomad = NomadServer.Connect(new Uri($"http://127.0.0.1:{server.Port}"));
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(30), nomad.Clock.Provider);
        var start = Stopwatch.GetTimestamp();
        await nomad.Clock.RunForAsync(ReadAsync(), span);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;

        async Task ReadAsync()
        {
            while (await timer.WaitForNextTickAsync())
            {
                await server.GetTextAsync("/v1/nodes");
            }
        }
    }
}
