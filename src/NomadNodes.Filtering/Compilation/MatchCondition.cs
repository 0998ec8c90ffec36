using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

/// <summary>A comparison of a member with a value.</summary>
internal abstract class MatchCondition(CompiledPath path, bool negated) : Condition
{
    /// <summary>Gets the result for a key that the map does not have.</summary>
    public BatchResult ResultIfMissing => ResultOf(MatchesIfMissing);

    protected string SelectorText => path.Selector.Text;

    /// <summary>Gets the result of the operator without a negation for a key that the map does not have.</summary>
    protected virtual bool MatchesIfMissing => false;

    public sealed override bool Evaluate(ref Evaluation evaluation) => path.Resolve(ref evaluation, out var value) switch
    {
        PathOutcome.Found => Matches(value, ref evaluation) ^ negated,
        PathOutcome.MatchesIfMissing => MatchesIfMissing ^ negated,
        _ => false,
    };

    public sealed override BatchCondition<T>? ToBatchCondition<T>(FilterType<T> record) =>
        path is RecordPath ? record.ToBatchCondition(path.Selector.Parts.AsSpan(), this) : null;

    /// <summary>Gets the condition for strings, in which null stands for the empty string. Returns null if there is none.</summary>
    public virtual Func<string?, BatchResult>? BatchConditionOfText() => null;

    /// <summary>Gets the condition for numbers and booleans. Returns null if there is no such condition.</summary>
    public virtual Func<T, BatchResult>? BatchConditionOfBits<T>(FilterType<T> type) => null;

    protected abstract bool Matches(in FilterValue value, ref Evaluation evaluation);

    protected BatchResult ResultOf(bool matches) => BatchResults.Of(matches ^ negated);
}
