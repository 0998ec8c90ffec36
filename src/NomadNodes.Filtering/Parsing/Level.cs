using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering.Parsing;

/// <summary>An expression and its <see cref="FilterCost"/>.</summary>
internal readonly record struct Operand(Expression Expression, long Cost);

/// <summary>The operands that were read so far in a pair of round brackets, in the body of a collection, or outside of both.</summary>
/// <param name="negated">Whether an odd number of <c>not</c> stands before the brackets.</param>
/// <param name="collection">The head of the collection, if this is its body.</param>
internal sealed class Level(bool negated = false, CollectionHead? collection = null)
{
    private readonly List<Operand> _alternatives = [];
    private readonly List<Operand> _conditions = [];

    public bool IsNegated => negated;

    public CollectionHead? Collection => collection;

    /// <summary>Gets the offset after the last operand, or null if there is none.</summary>
    public int? End { get; private set; }

    /// <summary>Gets whether the next operand is the first one, or follows an <c>or</c>.</summary>
    public bool IsAtAlternative => _conditions.Count == 0;

    /// <summary>Gets whether the last operand is a collection without brackets, which nothing may follow.</summary>
    public bool EndsWithCollection { get; private set; }

    /// <summary>Adds an operand to the current chain of <c>and</c>.</summary>
    public void AddCondition(Operand operand, bool isNegated, int end)
    {
        _conditions.Add(isNegated ? Negate(operand) : operand);
        End = end;
    }

    /// <summary>Adds the result of a level that was inside this one.</summary>
    public void Add(Level inner, Operand content, int end)
    {
        if (inner.Collection is not { } head)
        {
            AddCondition(content, inner.IsNegated, end);
            return;
        }

        var expression = new Collection(head.Quantifier, head.Selector, head.Names, content.Expression);
        _alternatives.Add(new Operand(expression, FilterCost.OfCollection + content.Cost));
        (End, EndsWithCollection) = (end, true);
    }

    /// <summary>Ends the current chain of <c>and</c>. Its last operand costs twice.</summary>
    public void EndAlternative()
    {
        _alternatives.Add(Join(LogicalOperator.And, _conditions, _conditions[^1].Cost));
        _conditions.Clear();
    }

    /// <summary>Ends the chain of <c>or</c>. Its last operand costs twice, unless it is a collection.</summary>
    public Operand Finish()
    {
        if (EndsWithCollection)
        {
            return Join(LogicalOperator.Or, _alternatives, surcharge: 0);
        }

        EndAlternative();
        return Join(LogicalOperator.Or, _alternatives, _alternatives[^1].Cost);
    }

    private static Operand Negate(Operand operand) =>
        operand with { Expression = operand.Expression is Not not ? not.Operand : new Not(operand.Expression) };

    /// <summary>An operand that is a chain with the same operator gives its operands to the new chain.</summary>
    private static Operand Join(LogicalOperator logical, List<Operand> operands, long surcharge)
    {
        var cost = operands.Sum(operand => operand.Cost) + surcharge;
        if (operands is [var single])
        {
            return single with { Cost = cost };
        }

        var flat = operands.SelectMany(IEnumerable<Expression> (operand) =>
            operand.Expression is Logical chain && chain.Operator == logical ? chain.Operands : [operand.Expression]);
        return new Operand(new Logical(logical, [.. flat]), cost);
    }
}
