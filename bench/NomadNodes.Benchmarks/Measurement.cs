namespace NomadNodes.Benchmarks;

/// <summary>Work that is measured in rounds.</summary>
/// <param name="Name">The name that selects it on the command line.</param>
/// <param name="WarmUps">The number of first rounds that do not count.</param>
/// <param name="Rounds">The number of rounds that count.</param>
/// <param name="Rows">Its rows in the table.</param>
/// <param name="Start">Returns the endless rounds of the program in a folder. Each round has a value for each row.</param>
internal sealed record Measurement(string Name, int WarmUps, int Rounds, Row[] Rows, Func<string, IAsyncEnumerable<double[]>> Start)
{
    /// <summary>
    /// Returns the median of each row for each program. The programs take turns, so that other work on the machine slows them down alike.
    /// </summary>
    internal async Task<List<double[]>> RunInTurnsAsync(List<string> folders)
    {
        var programs = folders.ConvertAll(folder => (Rounds: Start(folder).GetAsyncEnumerator(), Results: new List<double[]>()));
        try
        {
            for (var round = 0; round < WarmUps + Rounds; round++)
            {
                foreach (var (rounds, results) in programs)
                {
                    await rounds.MoveNextAsync();
                    results.Add(rounds.Current);
                }
            }
        }
        finally
        {
            foreach (var (rounds, _) in programs)
            {
                await rounds.DisposeAsync();
            }
        }

        return programs.ConvertAll(program => Medians(program.Results[WarmUps..]));
    }

    private double[] Medians(List<double[]> results) =>
        [.. Rows.Select((_, row) => results.Select(values => values[row]).Order().ElementAt(results.Count / 2))];
}
