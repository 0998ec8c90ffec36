using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

/// <summary>The operator <c>is empty</c>.</summary>
internal sealed class IsEmptyCondition(CompiledPath path, bool negated) : MatchCondition(path, negated)
{
    protected override bool MatchesIfMissing => true;

    public override Func<string?, BatchResult> BatchConditionOfText() => text => ResultOf(string.IsNullOrEmpty(text));

    protected override bool Matches(in FilterValue value, ref Evaluation evaluation) => value.IsNil
        ? Reject(value, ref evaluation)
        : value.Type.Kind switch
        {
            ValueKind.String => value.Text.Length == 0,
            ValueKind.List => ((ISequenceType)value.Type).Count(value) == 0,
            ValueKind.Map => ((IDictionaryType)value.Type).Count(value) == 0,
            _ => Reject(value, ref evaluation),
        };

    private bool Reject(in FilterValue value, ref Evaluation evaluation) =>
        evaluation.Fail($"cannot perform is-empty operations on type {value.KindName} for selector: \"{SelectorText}\"");
}

/// <summary>The operator <c>is nil</c>.</summary>
internal sealed class IsNilCondition(CompiledPath path, bool negated) : MatchCondition(path, negated)
{
    protected override bool MatchesIfMissing => true;

    protected override bool Matches(in FilterValue value, ref Evaluation evaluation) => value.IsNil || value.Type.Kind switch
    {
        ValueKind.List or ValueKind.Map => value.Reference is null,
        ValueKind.Struct => false,
        _ => evaluation.Fail($"cannot perform is-nil operations on type {value.KindName} for selector: \"{SelectorText}\""),
    };
}
