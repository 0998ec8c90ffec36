using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Model;

namespace NomadNodes.Cli;

/// <summary>The table of running allocations that rehearse and exec --script print.</summary>
internal static class JobTable
{
    private static readonly string[] Headings = ["JOB", "GROUP", "BEFORE", "LOWEST", "AFTER", "TIME BELOW", ""];

    public static IEnumerable<string> Format(IEnumerable<RehearsalJob> jobs)
    {
        List<string[]> rows = [Headings, .. jobs.Select(CellsOf)];
        var widths = Enumerable.Range(0, Headings.Length).Select(column => rows.Max(row => row[column].Length)).ToArray();
        return rows.Select(row => string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd());
    }

    private static string[] CellsOf(RehearsalJob job)
    {
        // Jobs of different namespaces can have the same ID.
        var name = job.Namespace == "default" ? job.JobID : $"{job.Namespace}/{job.JobID}";
        string[] cells = [name, job.TaskGroup, $"{job.Before}", $"{job.Lowest}", $"{job.After}", job.TimeBelow, job.Reason];
        return Array.ConvertAll(cells, cell => PrintableText.Escape(cell));
    }
}
