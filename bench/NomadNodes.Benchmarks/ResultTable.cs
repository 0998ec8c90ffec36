namespace NomadNodes.Benchmarks;

/// <summary>Prints a Markdown table with a column for each program and, for two programs, the first value divided by the second.</summary>
internal sealed class ResultTable(List<string> programs)
{
    private bool HasRatio => programs.Count == 2;

    internal void PrintHeader()
    {
        string[] titles = HasRatio ? ["work", .. programs, "ratio"] : ["work", .. programs];
        PrintCells(titles);
        Console.WriteLine($"|{string.Concat(titles.Select(_ => "---|"))}");
    }

    /// <param name="rows">The rows of a measurement.</param>
    /// <param name="results">For each program, the values of the rows.</param>
    internal void Print(Row[] rows, List<double[]> results)
    {
        foreach (var (index, row) in rows.Index())
        {
            var values = results.ConvertAll(result => result[index]);
            string[] cells = [row.Work, .. values.Select(value => value < 100 ? $"{value:N1}{row.Unit}" : $"{value:N0}{row.Unit}")];
            PrintCells(HasRatio ? [.. cells, $"{values[0] / values[1]:N2}"] : cells);
        }
    }

    private static void PrintCells(string[] cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");
}

/// <summary>The text of a row and the unit of its values.</summary>
internal sealed record Row(string Work, string Unit)
{
    internal static Row Milliseconds(string work) => new(work, " ms");

    internal static Row Factor(string work) => new(work, " times");

    internal static Row Rate(string work) => new(work, "/s");
}
