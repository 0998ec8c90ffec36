using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering.Parsing;

/// <summary>
/// Reads the parts of a filter that contain no other expression: comparisons, and the heads of <c>any</c> and <c>all</c>. A public method
/// that returns null leaves the scanner where it was.
/// </summary>
internal sealed class ClauseReader(Scanner scanner, FilterDialect dialect)
{
    private readonly TermReader _terms = new(scanner);

    public Match? ReadComparison()
    {
        var start = scanner.Offset;
        var match = ReadSides();
        if (match is null)
        {
            scanner.Offset = start;
        }

        return match;
    }

    /// <summary>Reads a head such as <c>any Drivers as name, driver {</c>.</summary>
    public CollectionHead? ReadCollectionHead()
    {
        var start = scanner.Offset;
        if (ReadQuantifier() is { } quantifier && _terms.ReadSelector() is { } selector && scanner.TakeInfix("as")
            && ReadNames() is { } names)
        {
            scanner.TakeBlanks();
            if (scanner.Take("{"))
            {
                return new CollectionHead(quantifier, selector, names);
            }
        }

        scanner.Offset = start;
        return null;
    }

    private Match? ReadSides()
    {
        var selector = _terms.ReadSelector();
        if ((selector?.Text ?? _terms.ReadLiteral()) is not { } left)
        {
            return null;
        }

        var hasBlanks = scanner.TakeBlanks();
        if (selector is not null && ReadEqualitySign() is { } isUnequal)
        {
            scanner.TakeBlanks();
            return ReadRightSide(selector, MatchOperator.Equal, isUnequal);
        }

        if (!hasBlanks)
        {
            return null;
        }

        if (selector is not null && scanner.TakeKeyword("is"))
        {
            return ReadState(selector);
        }

        var negated = scanner.TakeKeyword("not");
        if (scanner.TakeKeyword("in"))
        {
            return ReadContainer(left, negated);
        }

        return selector is not null && ReadWordOperator() is { } operation ? ReadRightSide(selector, operation, negated) : null;
    }

    /// <summary>Returns whether the sign is negated, or null if there is no sign.</summary>
    private bool? ReadEqualitySign() =>
        scanner.Take("==") ? false
        : scanner.Take("!=") ? true
        : null;

    private MatchOperator? ReadWordOperator() =>
        scanner.TakeKeyword("contains") ? MatchOperator.Contains
        : scanner.TakeKeyword("matches") ? MatchOperator.Matches
        : null;

    private Quantifier? ReadQuantifier() =>
        scanner.TakeKeyword("any") ? Quantifier.Any
        : scanner.TakeKeyword("all") ? Quantifier.All
        : null;

    private Match? ReadRightSide(Selector selector, MatchOperator operation, bool negated) =>
        _terms.ReadValue() is { } value ? new Match(selector, operation, negated, value) : null;

    /// <summary>Reads what follows <c>is</c>.</summary>
    private Match? ReadState(Selector selector)
    {
        var negated = scanner.TakeKeyword("not");
        if (scanner.Take("empty"))
        {
            return new Match(selector, MatchOperator.IsEmpty, negated, "");
        }

        var isNil = !dialect.HasFlag(FilterDialect.WithoutIsNil) && scanner.Take("nil");
        return isNil ? new Match(selector, MatchOperator.IsNil, negated, "") : null;
    }

    /// <summary>Reads what follows <c>in</c>.</summary>
    private Match? ReadContainer(string element, bool negated)
    {
        if (_terms.ReadSelector() is { } container)
        {
            return new Match(container, MatchOperator.Contains, negated, element);
        }

        scanner.Errors.Add(scanner.Offset, "rule \"match\": Invalid selector");
        return null;
    }

    /// <summary>Reads one name or two. One of two can be <c>_</c>.</summary>
    private NameBinding? ReadNames()
    {
        var first = _terms.ReadName();
        if (first is null && !scanner.Take("_"))
        {
            return null;
        }

        scanner.TakeBlanks();
        if (!scanner.Take(","))
        {
            return first is null ? null : new NameBinding(first);
        }

        scanner.TakeBlanks();
        var second = _terms.ReadName();
        return second is not null || (first is not null && scanner.Take("_")) ? new NameBinding(first, second) : null;
    }
}

/// <summary>The part of <c>any</c> or <c>all</c> before its body.</summary>
internal sealed record CollectionHead(Quantifier Quantifier, Selector Selector, NameBinding Names);
