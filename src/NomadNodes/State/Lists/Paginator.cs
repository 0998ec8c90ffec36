using NomadNodes.Errors;

namespace NomadNodes.State;

/// <summary>
/// Creates a page from rows that are added one after another. Nomad: until the first row is accepted, rows before the token are skipped.
/// Then the filter decides. The first matching row after a full page is the next token and ends the page.
/// </summary>
/// <param name="options">The options of the page.</param>
/// <param name="tokenOf">Gets the token of a page that begins with the record.</param>
/// <param name="filter">The filter.</param>
/// <param name="elements">Writes the elements, or null to use the stored ones.</param>
/// <param name="compareToToken">Compares a record with the requested token, or null to compare them as texts.</param>
internal struct Paginator<TKey, T>(
    ListOptions options, Func<T, string> tokenOf, RowFilter<T> filter, IElementWriter<T>? elements, Func<T, int>? compareToToken = null)
    where TKey : struct, IComparable<TKey>
    where T : class
{
    private readonly PageRuns<TKey, T> _runs = new(elements);
    private int _count;
    private bool _found;
    private string? _nextToken;

    public ApiError? Error { get; private set; }

    public readonly ListPage ToPage() => new(_runs.ToPieces(), _nextToken);

    private readonly bool IsSeeking => !_found && options.NextToken.Length > 0;

    /// <summary>Adds a row of a leaf if it matches. Returns false if the page is complete.</summary>
    public bool Add(TreeLeaf<TKey, Row<T>> leaf, int at)
    {
        var record = leaf.Rows[at].Record;
        if (IsSeeking && IsBeforeToken(record))
        {
            return true;
        }

        if (filter.Matches(record, out var error))
        {
            return Take(leaf, at);
        }

        Error = error;
        return error is null;
    }

    /// <summary>
    /// Adds the matching rows of a leaf from <paramref name="start"/> to <paramref name="end"/> (exclusive). Returns false if the page is
    /// complete.
    /// </summary>
    public bool Add(TreeLeaf<TKey, Row<T>> leaf, int start, int end)
    {
        var at = start;
        for (; at < end && IsSeeking; at++)
        {
            if (!Add(leaf, at))
            {
                return false;
            }
        }

        ApiError? error = null;
        var matches = at == end ? [] : Match(leaf, at, end, out error);
        for (var i = 0; i < matches.Length; i++)
        {
            if (matches[i] && !Take(leaf, at + i))
            {
                return false;
            }
        }

        Error = error;
        return error is null;
    }

    /// <summary>Gets the results up to the first error. Of rows that do not match, only the records are read.</summary>
    private readonly ReadOnlySpan<bool> Match(TreeLeaf<TKey, Row<T>> leaf, int start, int end, out ApiError? error)
    {
        error = null;
        if (leaf.LastMatches is { } last && last.Filter == filter.Key)
        {
            return last.Rows.AsSpan(start..end);
        }

        var matches = new bool[end - start];
        var judged = filter.Match(leaf.ColumnOf(static row => row.Record)[start..end], matches, out error);
        if (judged == leaf.Count && filter.Key is { } key)
        {
            leaf.LastMatches = new(key, matches);
        }

        return matches.AsSpan(0, judged);
    }

    private bool Take(TreeLeaf<TKey, Row<T>> leaf, int at)
    {
        _found = true;
        if (options.PerPage != 0 && ++_count > options.PerPage)
        {
            _nextToken = tokenOf(leaf.Rows[at].Record);
            return false;
        }

        _runs.Add(leaf, at);
        return true;
    }

    private readonly bool IsBeforeToken(T record)
    {
        var order = compareToToken?.Invoke(record) ?? string.CompareOrdinal(tokenOf(record), options.NextToken);
        return options.Reverse ? order > 0 : order < 0;
    }
}

/// <summary>Collects rows. Adjacent rows of a leaf become one slice of its stored list.</summary>
internal sealed class PageRuns<TKey, T>(IElementWriter<T>? elements)
    where TKey : struct, IComparable<TKey>
    where T : class
{
    private readonly List<ReadOnlyMemory<byte>> _pieces = [];
    private List<LeafList>? _wholeLeaves;
    private TreeLeaf<TKey, Row<T>>? _leaf;
    private int _start;
    private int _end;

    public void Add(TreeLeaf<TKey, Row<T>> leaf, int at)
    {
        if (elements is { IsCached: false })
        {
            _pieces.Add(elements.Write(leaf.Rows[at].Record));
            return;
        }

        if (ReferenceEquals(leaf, _leaf) && at == _end)
        {
            _end++;
            return;
        }

        Flush();
        _leaf = leaf;
        _start = at;
        _end = _start + 1;
    }

    public IReadOnlyList<ReadOnlyMemory<byte>> ToPieces()
    {
        Flush();
        return _wholeLeaves?.Count == _pieces.Count ? new LeafPieces(_wholeLeaves) : _pieces;
    }

    private void Flush()
    {
        if (_leaf is null)
        {
            return;
        }

        if (_end - _start == 1 && _leaf.Count > 1)
        {
            // A single row is not worth creating the list of its leaf.
            _pieces.Add(ElementOf(_leaf.Rows[_start]));
        }
        else
        {
            var list = elements is null ? _leaf.List() : _leaf.List(elements, ElementOf);
            _pieces.Add(list.Slice(_start, _end));
            if (_end - _start == _leaf.Count)
            {
                (_wholeLeaves ??= []).Add(list);
            }
        }

        _leaf = null;
    }

    private ReadOnlyMemory<byte> ElementOf(Row<T> row) => elements?.Write(row.Record) ?? row.Element;
}
