using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>Reads tables of the pages in docs/.</summary>
internal static class ManualTable
{
    /// <summary>Gets the cells of each row, from all tables of a page that have this heading.</summary>
    /// <param name="page">The name of a page in docs/, or a full path.</param>
    /// <param name="heading">The first line of the tables.</param>
    internal static IEnumerable<string[]> RowsOf(string page, string heading)
    {
        var lines = File.ReadAllLines(Path.Combine(Repository.PathOf("docs"), page));
        return lines.Index()
            .Where(line => line.Item == heading)
            .SelectMany(line => lines.Skip(line.Index + 2).TakeWhile(row => row.StartsWith('|')))
            .Select(row => row.Split('|', StringSplitOptions.TrimEntries)[1..^1]);
    }
}
