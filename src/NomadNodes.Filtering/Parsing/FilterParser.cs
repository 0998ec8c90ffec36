using System.Text.Unicode;
using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering.Parsing;

/// <summary>
/// Reads a filter from left to right, and builds its tree. A valid filter can be nested thousands of times, so the open brackets are kept
/// in a collection, and not on the stack of the thread.
/// </summary>
internal sealed class FilterParser
{
    /// <summary>A limit of this server, because the time of an evaluation multiplies with each collection.</summary>
    private const int MaxCollectionDepth = 16;

    private readonly Stack<Level> _levels = new([new Level()]);
    private readonly Scanner _scanner;
    private readonly ClauseReader _clauses;
    private int _openCollections;
    private int? _firstCollectionTooDeep;

    /// <summary>The cost of the content of the brackets with which the filter begins, and the offset after them.</summary>
    private (long Cost, int End)? _leadingBrackets;

    private FilterParser(byte[] text, FilterDialect dialect)
    {
        _scanner = new Scanner(text);
        _clauses = new ClauseReader(_scanner, dialect);
    }

    private Level Current => _levels.Peek();

    /// <summary>Returns the tree, or null and Nomad's message.</summary>
    public static Expression? Parse(ReadOnlySpan<byte> utf8, FilterDialect dialect, out string? error)
    {
        var parser = new FilterParser(utf8.ToArray(), dialect);
        var tree = parser.ReadFilter();
        var isValid = tree is not null && !parser._scanner.Errors.HasErrors && Utf8.IsValid(utf8);
        error = isValid ? null : parser._scanner.Errors.ToMessage();
        return isValid ? tree : null;
    }

    private Expression? ReadFilter()
    {
        _scanner.TakeBlanks();
        var beginsWithBracket = _scanner.Rest.StartsWith((byte)'(');
        while (ReadUpToComparison())
        {
            while (!TakeConnective())
            {
                _scanner.TakeBlanks();
                if (_levels.Count == 1)
                {
                    return _scanner.IsAtEnd() ? Finish(beginsWithBracket) : null;
                }

                if (!Close())
                {
                    return null;
                }
            }
        }

        return null;
    }

    /// <summary>Opens brackets and collections until it finds a comparison, and adds that to the innermost level.</summary>
    private bool ReadUpToComparison()
    {
        while (_levels.Count <= FilterCost.MaxDepth)
        {
            var (negations, lastNot) = TakeNegations();
            if (_scanner.Take("("))
            {
                Open(new Level(negated: int.IsOddInteger(negations)));
            }
            else if (TakeComparison(negations))
            {
                return true;
            }
            else if (negations > 0)
            {
                // Nomad: no word is reserved. In `not == x` and `not in Meta`, the word is a name.
                _scanner.Offset = lastNot;
                return TakeComparison(negations - 1) || FailOpenLevels();
            }
            else if (Current.IsAtAlternative && _clauses.ReadCollectionHead() is { } head)
            {
                OpenCollection(head);
            }
            else
            {
                return FailOpenLevels();
            }
        }

        return FailForCost();
    }

    private (int Count, int LastOffset) TakeNegations()
    {
        var (count, last) = (0, 0);
        for (var start = _scanner.Offset; _scanner.TakeKeyword("not"); start = _scanner.Offset)
        {
            (count, last) = (count + 1, start);
        }

        return (count, last);
    }

    private bool TakeComparison(int negations)
    {
        var start = _scanner.Offset;
        if (_clauses.ReadComparison() is not { } match)
        {
            return false;
        }

        var operand = new Operand(match, FilterCost.OfComparison(_scanner.Since(start)));
        Current.AddCondition(operand, int.IsOddInteger(negations), _scanner.Offset);
        return true;
    }

    private bool TakeConnective()
    {
        if (Current.EndsWithCollection)
        {
            return false;
        }

        if (_scanner.TakeInfix("or"))
        {
            Current.EndAlternative();
            return true;
        }

        return _scanner.TakeInfix("and");
    }

    private void OpenCollection(CollectionHead head)
    {
        if (++_openCollections > MaxCollectionDepth)
        {
            _firstCollectionTooDeep ??= _scanner.Offset - 1;
        }

        Open(new Level(collection: head));
    }

    private void Open(Level level)
    {
        _levels.Push(level);
        _scanner.TakeBlanks();
    }

    private bool Close()
    {
        var isCollection = Current.Collection is not null;
        if (!_scanner.Take(isCollection ? "}" : ")"))
        {
            return FailOpenLevels();
        }

        // The check at each level keeps the costs, which can grow fourfold with each, from overflowing.
        var inner = _levels.Pop();
        var content = inner.Finish();
        if (content.Cost > FilterCost.Limit)
        {
            return FailForCost();
        }

        if (isCollection)
        {
            _openCollections--;
        }
        else if (_levels.Count == 1)
        {
            _leadingBrackets ??= (content.Cost, _scanner.Offset);
        }

        Current.Add(inner, content, _scanner.Offset);
        return true;
    }

    private Expression? Finish(bool beginsWithBracket)
    {
        var (tree, cost) = Current.Finish();
        if (beginsWithBracket && _leadingBrackets is var (leadingCost, end))
        {
            // The weight of the leading brackets grows by 1. If they enclose the whole filter, their weight is 1.
            cost = end == Current.End ? leadingCost : cost + leadingCost;
        }

        if (cost > FilterCost.Limit)
        {
            FailForCost();
        }
        else if (_firstCollectionTooDeep is { } offset && !_scanner.Errors.HasErrors)
        {
            _scanner.Errors.Add(offset, $"any and all are nested more than {MaxCollectionDepth} deep");
        }

        return tree;
    }

    /// <summary>Nomad: each open bracket with a complete operand is reported, at the place where it could have been closed.</summary>
    private bool FailOpenLevels()
    {
        foreach (var level in _levels.SkipLast(1))
        {
            if (level is { Collection: null, End: { } end })
            {
                _scanner.Offset = end;
                _scanner.TakeBlanks();
                _scanner.Errors.Add(_scanner.Offset, "rule \"grouping\": Unmatched parentheses");
            }
        }

        return false;
    }

    private bool FailForCost()
    {
        _scanner.Errors.Add(_scanner.Offset, "max number of expressions parsed");
        return false;
    }
}
