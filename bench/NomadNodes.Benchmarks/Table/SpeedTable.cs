using System.Globalization;

namespace NomadNodes.Benchmarks.Table;

/// <summary>Prints the table of docs/performance.md: our server beside a bare web server in the same run.</summary>
internal static class SpeedTable
{
    internal static async Task RunAsync(TableOptions options)
    {
        Console.WriteLine("| work | NomadNodes | bare web server | ratio |");
        Console.WriteLine("|---|---|---|---|");
        foreach (var (name, measure) in (IEnumerable<(string, Func<TableOptions, Task>)>)
        [
            ("reads", ReadMeasurements.RunAsync),
            ("writes", WriteMeasurements.RunAsync),
            ("readers", ReaderMeasurements.RunAsync),
            ("memory", MemoryMeasurements.RunAsync),
            ("starts", StartMeasurements.RunAsync),
            ("placements", PlacementMeasurements.RunAsync),
        ])
        {
            if (name.Contains(options.Only, StringComparison.Ordinal))
            {
                await measure(options);
            }
        }
    }

    internal static void Print(string work, string ours, string bare = "", string ratio = "") =>
        Console.WriteLine($"| {work} | {ours} | {bare} | {ratio} |");

    internal static string Describe(FormattableString figure) => figure.ToString(CultureInfo.InvariantCulture);

    internal static double Median(IEnumerable<double> values) => values.Order().ToArray() is var sorted ? sorted[sorted.Length / 2] : 0;

    /// <summary>Gets the value that 99 % do not exceed.</summary>
    internal static double Percentile99(IEnumerable<double> values) =>
        values.Order().ToArray() is var sorted ? sorted[sorted.Length * 99 / 100] : 0;
}
