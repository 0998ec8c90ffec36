using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>
/// Creates a page of jobs. Nomad: the order is by namespace and ID. The index is the higher one of the indexes of the jobs and of their
/// summaries.
/// </summary>
internal static class JobScan
{
    public static ulong IndexOf(Snapshot state) => Math.Max(state.Jobs.Index, state.JobSummaries.Index);

    /// <summary>Creates a page.</summary>
    /// <param name="request">The parameters of the list.</param>
    /// <param name="filter">The parsed filter of the request.</param>
    /// <param name="down">Whether the order is descending.</param>
    /// <param name="isWanted">Selects the jobs to which the filter is applied, or null for all jobs.</param>
    public static Outcome<ListResult> Page(
        Snapshot state, JobListRequest request, RowFilter<Job> filter, bool down, Func<Job, bool>? isWanted)
    {
        var elements = new JobElements(state.JobSummaries, request.WithMeta);
        var page = new Paginator<JobKey, Job>(request.Options, static job => $"{job.Namespace}.{job.ID}", filter, elements);
        var start = down ? Last(state.Jobs.Rows, request) : First(state.Jobs.Rows, request);
        foreach (var entry in start.Enumerate(isDescending: down))
        {
            if (!request.IsOfAllNamespaces && entry.Key.Namespace != request.Namespace)
            {
                break;
            }

            var isListed = entry.Key.ID.StartsWith(request.Prefix, StringComparison.Ordinal)
                && isWanted?.Invoke(entry.Row.Record) is not false;
            if (isListed && !page.Add(entry.Leaf, entry.Index))
            {
                break;
            }
        }

        return (page.Error ?? elements.Error) is { } error ? error : new ListResult(IndexOf(state), page.ToPage());
    }

    private static TreeCursor<JobKey, Row<Job>> First(SortedTree<JobKey, Row<Job>> rows, JobListRequest request) =>
        request.IsOfAllNamespaces ? rows.First() : rows.LowerBound(new(request.Namespace, request.Prefix));

    // The first key after a namespace is its name followed by a null character.
    private static TreeCursor<JobKey, Row<Job>> Last(SortedTree<JobKey, Row<Job>> rows, JobListRequest request) =>
        request.IsOfAllNamespaces ? rows.Last() : rows.UpperBound(new(request.Namespace + '\0', ""));
}

/// <summary>Writes the stubs of jobs with their summaries from the same snapshot.</summary>
internal sealed class JobElements(Table<JobKey, JobSummary> summaries, bool withMeta) : IElementWriter<Job>
{
    /// <summary>Gets the error for a job without a summary. The list must then not be used.</summary>
    public ApiError? Error { get; private set; }

    public ReadOnlyMemory<byte> Write(Job record)
    {
        if (summaries.Find(new(record.Namespace, record.ID)) is { } row)
        {
            return WireBytes.Of(
                (record, row.Record, withMeta),
                static (w, one) => JobListStub.Write(w, one.record, one.Record, one.withMeta));
        }

        Error ??= JobErrors.NoSummary(record.ID);
        return default;
    }
}
