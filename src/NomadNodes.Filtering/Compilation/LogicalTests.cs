using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

internal sealed class NotTest(Test operand) : Test
{
    public override bool Evaluate(ref Evaluation evaluation) => !operand.Evaluate(ref evaluation);

    public override BatchTest<T>? ToBatchTest<T>(FilterType<T> record) =>
        operand.ToBatchTest(record) is { } batchTest ? new BatchNot<T>(batchTest) : null;
}

/// <summary>
/// A chain of <c>and</c> or <c>or</c>. The operands are evaluated from left to right until one decides: false for <c>and</c>, and true for
/// <c>or</c>.
/// </summary>
internal sealed class ChainTest(Test[] operands, bool decider) : Test
{
    public override bool Evaluate(ref Evaluation evaluation)
    {
        foreach (var operand in operands)
        {
            var result = operand.Evaluate(ref evaluation);
            if (evaluation.Error is not null || result == decider)
            {
                return decider;
            }
        }

        return !decider;
    }

    public override BatchTest<T>? ToBatchTest<T>(FilterType<T> record)
    {
        // If an operand has no batch test, only the operands before it are used.
        var batchTest = operands
            .Select(operand => operand.ToBatchTest(record))
            .TakeWhile(test => test is not null)
            .Select(test => test!)
            .ToArray();
        if (batchTest.Length == 0)
        {
            return null;
        }

        var undecided = BatchResults.Of(!decider);
        return new BatchChain<T>(batchTest, undecided, batchTest.Length == operands.Length ? undecided : BatchResult.Unsure);
    }
}
