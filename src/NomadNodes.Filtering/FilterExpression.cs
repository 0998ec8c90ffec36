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
    public FilterPredicate<T> Compile<T>(FilterType<T> type)
    {
        ArgumentNullException.ThrowIfNull(type);
        var compiler = new Compiler(type, _dialect);
        var condition = compiler.Compile(_tree);
        return new FilterPredicate<T>(type, condition, condition.ToBatchCondition(type), compiler.Collections);
    }

    /// <summary>Returns an equivalent expression with normalized spaces, quoted values and no unnecessary parentheses.</summary>
    public override string ToString() => _tree.ToString();
}
