using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Filtering.Description;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The filter of a request, compiled for the records of a table. With the default value, all records match.</summary>
internal readonly struct RowFilter<T>
{
    private readonly FilterPredicate<T>? _predicate;
    private readonly Func<T, bool>? _select;
    private readonly OlderFilter<T>? _older;

    private RowFilter(FilterPredicate<T>? predicate, Func<T, bool>? select, OlderFilter<T>? older = null) =>
        (_predicate, _select, _older) = (predicate, select, older);

    /// <summary>Gets a value that is equal for filters with the same results, or null if they also depend on the request.</summary>
    public FilterKey? Key { get; private init; }

    public bool IsNone => _predicate is null && _select is null && _older is null;

    /// <summary>Parses and compiles a filter.</summary>
    /// <param name="text">
    /// The decoded text of the parameter, or an empty string for no filter. It can contain placeholders for raw bytes
    /// (<see cref="RawText"/>).
    /// </param>
    /// <param name="type">Gets the description of the records, which is large and is created only for the first filter.</param>
    /// <param name="aborted">Ends a costly evaluation with an exception when the client has left.</param>
    public static Outcome<RowFilter<T>> Create(string text, Func<FilterType<T>> type, CancellationToken aborted = default) =>
        text.Length == 0 ? default(RowFilter<T>) : Compile(text, type(), aborted);

    /// <summary>Parses and compiles a filter as a version of Nomad does.</summary>
    /// <param name="text">The decoded text of the parameter, or an empty string for no filter.</param>
    /// <param name="version">The version.</param>
    /// <param name="typeIn">Gets the description of the records in a version.</param>
    /// <param name="view">Gives a record the values of an older version (<see cref="OlderRecords"/>), or null if they are the same.</param>
    /// <param name="aborted">Ends a costly evaluation with an exception when the client has left.</param>
    public static Outcome<RowFilter<T>> Create(
        string text,
        ApiVersion version,
        Func<ApiVersion, FilterType<T>> typeIn,
        Func<T, ApiVersion, T>? view = null,
        CancellationToken aborted = default)
    {
        if (text.Length == 0 || version is ApiVersion.Default)
        {
            return text.Length == 0 ? default(RowFilter<T>) : Compile(text, typeIn(version), aborted);
        }

        return OlderFilter<T>.Create(text, version, typeIn, view, aborted).Succeeded(out var older, out var error)
            ? new RowFilter<T>(null, null, older)
            : error;
    }

    /// <summary>
    /// Adds a condition, such as the permissions of the caller. Nomad: the filter is evaluated first, so its error is returned even for an
    /// element that the caller may not read.
    /// </summary>
    public RowFilter<T> And(Func<T, bool> select) =>
        new(_predicate, _select is { } earlier ? record => earlier(record) && select(record) : select, _older);

    /// <summary>
    /// Evaluates the filter for several records, which takes less time than one after another. Returns the number of evaluated records. It
    /// is lower than the number of records if an evaluation fails.
    /// </summary>
    /// <param name="matches">Receives the results. It must be at least as long as <paramref name="records"/>.</param>
    /// <param name="error">The error of the first record that could not be evaluated, or null.</param>
    public int Match(ReadOnlySpan<T> records, Span<bool> matches, out ApiError? error)
    {
        if (_older is not null)
        {
            return MatchEach(records, matches, out error);
        }

        error = null;
        var judged = records.Length;
        if (_predicate is null)
        {
            matches[..judged].Fill(true);
        }
        else
        {
            judged = _predicate.Match(records, matches, out var failure);
            if (failure is not null)
            {
                error = ListErrors.FilterFailed(failure);
            }
        }

        for (var i = 0; _select is not null && i < judged; i++)
        {
            matches[i] = matches[i] && _select(records[i]);
        }

        return judged;
    }

    /// <summary>Returns false and an error if the evaluation fails, which ends the request.</summary>
    public bool Matches(T record, out ApiError? error)
    {
        if (_older is not null)
        {
            return _older.Matches(record, _select, out error);
        }

        error = null;
        if (_predicate is null)
        {
            return _select is null || _select(record);
        }

        var result = _predicate.Evaluate(record);
        if (result.Error is not null)
        {
            error = ListErrors.FilterFailed(result.Error);
        }

        return result.IsMatch && (_select is null || _select(record));
    }

    private static Outcome<RowFilter<T>> Compile(string text, FilterType<T> type, CancellationToken aborted) =>
        Filter.TryParse(RawText.Bytes(text), out var expression, out var error)
            ? new RowFilter<T>(expression.Compile(type, aborted), null) { Key = new(type, text) }
            : ListErrors.FilterUnreadable(error);

    private int MatchEach(ReadOnlySpan<T> records, Span<bool> matches, out ApiError? error)
    {
        error = null;
        for (var i = 0; i < records.Length; i++)
        {
            matches[i] = Matches(records[i], out error);
            if (error is not null)
            {
                return i;
            }
        }

        return records.Length;
    }
}

/// <summary>The text of a filter, and the description of the records for which it was compiled.</summary>
internal sealed record FilterKey(object Type, string Text);

/// <summary>The results of a filter for all rows of a leaf.</summary>
internal sealed record LeafMatches(FilterKey Filter, bool[] Rows);
