using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using NomadNodes.Testing;

namespace NomadNodes.Benchmarks.Measurements;

/// <summary>The real time that the test of a service takes, which reads the nodes every 30 s.</summary>
internal static partial class Polls
{
    // The service must outlive the longest failure of a sweep.
    private static readonly TimeSpan SweptSpan = TimeSpan.FromMinutes(5);

    internal static Measurement InDotNet(TimeSpan span, TimeSpan? pause = null) => Measure("hour", DotNetRow(span, pause), async folder =>
    {
        using var server = await ServerProcess.StartAsync(folder, "--Clock:Mode=manual", "--Seed=empty", "--Log:Level=off");
        await server.GenerateNodesAsync(3);
        await using var nomad = NomadServer.Connect(new Uri($"http://127.0.0.1:{server.Port}"));
        var start = Stopwatch.GetTimestamp();
        await RunServiceAsync(nomad, span, pause);
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    });

    internal static Measurement In(PollerTest test, TimeSpan span) => Measure(
        "hour", SpanRow(span, test.Language), async folder => NumberIn((await test.RunAsync(folder, span)).Output, ServiceTime()));

    /// <summary>A sweep in .NET starts its servers in the test's process, so it measures the library of this repository.</summary>
    internal static Measurement SweepInDotNet(string[] failures) => Measure("sweep", SweepRow(".NET"), async _ =>
    {
        var runs = 0;
        var start = Stopwatch.GetTimestamp();
        await NomadSweep.RunAsync(
            async run =>
            {
                runs++;
                await run.Nomad.Nodes.ScaleAsync(3);
                await RunServiceAsync(run.Nomad, SweptSpan);
            },
            options => (options.Failures, options.ParallelRuns) = (failures, 1));
        return Stopwatch.GetElapsedTime(start).TotalMilliseconds / runs;
    });

    internal static Measurement SweepIn(PollerTest test, string[] failures) => Measure("sweep", SweepRow(test.Language), async folder =>
    {
        var (output, elapsed) = await test.RunAsync(folder, SweptSpan, "--sweep", "--failures", string.Join(',', failures));
        // The report does not count the clean run.
        return elapsed.TotalMilliseconds / (NumberIn(output, SweepRuns()) + 1);
    });

    private static Row SpanRow(TimeSpan span, string language) =>
        Row.Milliseconds($"{span.TotalMinutes:N0} minutes on the cluster's clock, in {language}");

    private static Row DotNetRow(TimeSpan span, TimeSpan? pause) =>
        SpanRow(span, pause is { } given ? $".NET with a `pause` of {given.TotalMilliseconds:N0} ms" : ".NET");

    private static Row SweepRow(string language) => Row.Milliseconds($"one run of a sweep, in {language}");

    private static Measurement Measure(string name, Row row, Func<string, Task<double>> round)
    {
        return new(name, WarmUps: 0, Rounds: 3, [row], RepeatAsync);

        async IAsyncEnumerable<double[]> RepeatAsync(string folder)
        {
            while (true)
            {
                yield return [await round(folder)];
            }
        }
    }

    private static async Task RunServiceAsync(NomadServer nomad, TimeSpan span, TimeSpan? pause = null)
    {
        using var http = nomad.CreateClient();
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(30), nomad.Clock.Provider);
        await nomad.Clock.RunForAsync(PollAsync(), span, pause);

        async Task PollAsync()
        {
            do
            {
                Task read = http.GetStringAsync("/v1/nodes");
                await read.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            while (await timer.WaitForNextTickAsync());
        }
    }

    private static double NumberIn(string output, Regex pattern) => pattern.Match(output) is { Success: true } match
        ? double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture)
        : throw new InvalidOperationException($"This output lacks '{pattern}':\n{output}");

    [GeneratedRegex(@"The service has run for (\d+) ms")]
    private static partial Regex ServiceTime();

    [GeneratedRegex(@"(\d+) runs? at ")]
    private static partial Regex SweepRuns();
}
