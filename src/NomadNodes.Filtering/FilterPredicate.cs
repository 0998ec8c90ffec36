using NomadNodes.Filtering.Compilation;
using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering;

/// <summary>A filter that is compiled for a type of record. This type is thread-safe.</summary>
public sealed class FilterPredicate<T>
{
    private readonly FilterType<T> _type;
    private readonly Condition _condition;
    private readonly BatchCondition<T>? _batchCondition;
    private readonly int _collections;
    private readonly CancellationToken _cancellation;
    private Binding[]? _spare;

    internal FilterPredicate(
        FilterType<T> type, Condition condition, BatchCondition<T>? batchCondition, int collections, CancellationToken cancellation)
    {
        _type = type;
        _condition = condition;
        _batchCondition = batchCondition;
        _collections = collections;
        _cancellation = cancellation;
    }

    /// <summary>
    /// Evaluates the filter for one record. This allocates memory only if the evaluation fails, if the delegates of the members allocate,
    /// or if another thread evaluates the same filter with <c>any</c>, <c>all</c> or <c>matches</c>.
    /// </summary>
    public FilterResult Evaluate(T record)
    {
        var result = EvaluateInBatch(record);
        return result == BatchResult.Unsure ? EvaluateFully(record) : new FilterResult(result == BatchResult.Yes);
    }

    /// <summary>
    /// Evaluates the filter for several records. This is much faster than <see cref="Evaluate"/> for records that are not in the
    /// processor's cache. Returns the number of evaluated records. It is lower than the number of records if an evaluation fails.
    /// </summary>
    /// <param name="matches">Receives the results. It must be at least as long as <paramref name="records"/>.</param>
    /// <param name="error">
    /// The error of the first record that could not be evaluated, or null. See <see cref="FilterResult.Error"/>.
    /// </param>
    public int Match(ReadOnlySpan<T> records, Span<bool> matches, out string? error)
    {
        error = null;
        for (var start = 0; start < records.Length; start += Batch.Size)
        {
            var batch = records.Slice(start, Math.Min(Batch.Size, records.Length - start));
            var tested = MatchBatch(batch, matches.Slice(start, batch.Length), ref error);
            if (tested < batch.Length)
            {
                return start + tested;
            }
        }

        return records.Length;
    }

    internal BatchResult EvaluateInBatch(T record) => _batchCondition?.Run(record) ?? BatchResult.Unsure;

    /// <summary>Evaluates the filter without the batch condition. The result is the same.</summary>
    internal FilterResult EvaluateFully(T record)
    {
        if (_collections > 0)
        {
            return EvaluateWithBindings(record);
        }

        var evaluation = new Evaluation(_type.Wrap(record), [], _cancellation);
        var matches = _condition.Evaluate(ref evaluation);
        return evaluation.Error is { } error ? new FilterResult(error) : new FilterResult(matches);
    }

    private int MatchBatch(ReadOnlySpan<T> records, Span<bool> matches, ref string? error)
    {
        // The initial value of all results is "unsure".
        Span<BatchResult> results = stackalloc BatchResult[Batch.Size];
        _batchCondition?.Run(records, results);
        for (var i = 0; i < records.Length; i++)
        {
            var result = results[i] == BatchResult.Unsure ? EvaluateFully(records[i]) : new FilterResult(results[i] == BatchResult.Yes);
            matches[i] = result.IsMatch;
            error = result.Error;
            if (error is not null)
            {
                return i;
            }
        }

        return records.Length;
    }

    private FilterResult EvaluateWithBindings(T record)
    {
        var bindings = Interlocked.Exchange(ref _spare, null) ?? new Binding[_collections];
        var evaluation = new Evaluation(_type.Wrap(record), bindings, _cancellation);
        var matches = _condition.Evaluate(ref evaluation);

        // The array must not keep records alive.
        Array.Clear(bindings);
        _spare = bindings;
        return evaluation.Error is { } error ? new FilterResult(error) : new FilterResult(matches);
    }
}
