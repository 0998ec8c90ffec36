using NomadNodes.Filtering.Description;
using NomadNodes.Filtering.Tree;

namespace NomadNodes.Filtering.Compilation;

/// <summary>An operand of a <see cref="LogicCondition"/>, and where to go on for each of its results.</summary>
/// <param name="IfTrue">The index of an earlier branch, <see cref="Yes"/> or <see cref="No"/>.</param>
/// <param name="IfFalse">The same for the other result.</param>
internal readonly record struct Branch(Condition Condition, int IfTrue, int IfFalse)
{
    public const int Yes = -1;
    public const int No = -2;
}

/// <summary>
/// The operators <c>and</c>, <c>or</c> and <c>not</c>, as a table of branches. They can be nested thousands of times, which would overflow
/// the stack if each had a condition that calls its operands. The evaluation begins with the last branch, which is the leftmost operand.
/// </summary>
internal sealed class LogicCondition(Branch[] branches) : Condition
{
    /// <summary>Stands for the branch at which the operand to the right begins, until that branch exists.</summary>
    private const int NextOperand = int.MaxValue;

    /// <param name="expression">A chain or a negation.</param>
    /// <param name="compile">Compiles a comparison or a collection.</param>
    public static LogicCondition Create(Expression expression, Func<Expression, Condition> compile)
    {
        var branches = new List<Branch>();
        var pending = new Stack<(Expression Operand, int IfTrue, int IfFalse)>([(expression, Branch.Yes, Branch.No)]);
        while (pending.TryPop(out var next))
        {
            // The operands are taken from right to left, so the one to the right begins at the newest branch.
            var ifTrue = next.IfTrue == NextOperand ? branches.Count - 1 : next.IfTrue;
            var ifFalse = next.IfFalse == NextOperand ? branches.Count - 1 : next.IfFalse;
            switch (next.Operand)
            {
                case Not not:
                    pending.Push((not.Operand, ifFalse, ifTrue));
                    break;
                case Logical chain:
                    var isAnd = chain.Operator == LogicalOperator.And;
                    foreach (var operand in chain.Operands.AsSpan()[..^1])
                    {
                        pending.Push(isAnd ? (operand, NextOperand, ifFalse) : (operand, ifTrue, NextOperand));
                    }

                    pending.Push((chain.Operands[^1], ifTrue, ifFalse));
                    break;
                default:
                    branches.Add(new Branch(compile(next.Operand), ifTrue, ifFalse));
                    break;
            }
        }

        return new LogicCondition([.. branches]);
    }

    public override bool Evaluate(ref Evaluation evaluation)
    {
        var next = branches.Length - 1;
        while (next >= 0 && evaluation.Error is null)
        {
            var branch = branches[next];
            next = branch.Condition.Evaluate(ref evaluation) ? branch.IfTrue : branch.IfFalse;
        }

        return next == Branch.Yes;
    }

    public override BatchCondition<T>? ToBatchCondition<T>(FilterType<T> record)
    {
        var conditions = Array.ConvertAll(branches, branch => branch.Condition.ToBatchCondition(record));
        return conditions[^1] is null ? null : new BatchLogic<T>(branches, conditions);
    }
}
