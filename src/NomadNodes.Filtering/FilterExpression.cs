using NomadNodes.Filtering.Compilation;
using NomadNodes.Filtering.Description;
using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering;

/// <summary>A parsed filter expression.</summary>
public sealed class FilterExpression
{
    private readonly Expression _tree;
    private readonly FilterDialect _dialect;

    internal FilterExpression(Expression tree, FilterDialect dialect) => (_tree, _dialect) = (tree, dialect);

    /// <summary>
    /// Compiles the expression for a type of record. As in Nomad, a member that the type does not have causes an error only when an
    /// evaluation reaches it.
    /// </summary>
    public FilterPredicate<T> Compile<T>(FilterType<T> type) => Compile(type, CancellationToken.None);

    /// <summary>Compiles the expression for a type of record, with a token that ends its evaluations.</summary>
    /// <param name="type">The description of the records.</param>
    /// <param name="cancellationToken">
    /// After this token is cancelled, an evaluation throws <see cref="OperationCanceledException"/> at the next element of <c>any</c> or
    /// <c>all</c>. Only these operators can multiply the time that a record takes.
    /// </param>
    public FilterPredicate<T> Compile<T>(FilterType<T> type, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(type);
        var compiler = new Compiler(type, _dialect);
        var condition = compiler.Compile(_tree);
        return new FilterPredicate<T>(type, condition, condition.ToBatchCondition(type), compiler.Collections, cancellationToken);
    }

    /// <summary>
    /// Gets whether the expression compares a value with <c>==</c>, <c>contains</c> or <c>matches</c>, or with one of their other forms. It
    /// can select the value directly, or as an element of <c>any</c> or <c>all</c>. A test for a key, <c>is empty</c> and <c>is nil</c> do
    /// not compare the value.
    /// </summary>
    /// <param name="path">The names of the fields and the keys of the maps that lead to the value, such as Meta and rack.</param>
    public bool Compares(params string[] path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return ComparedValues.Include(_tree, path);
    }

    /// <summary>Returns an equivalent expression with normalized spaces, quoted values and no unnecessary parentheses.</summary>
    public override string ToString() => _tree.ToString();
}
