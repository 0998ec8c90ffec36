using System.Buffers;
using NomadNodes.Filtering.Description;
using NomadNodes.Filtering.Patterns;

namespace NomadNodes.Filtering.Compilation;

/// <summary>
/// The operator <c>matches</c>. The pattern is compiled for the first value, because its errors are not reported earlier.
/// </summary>
internal sealed class MatchesCondition(CompiledPath path, bool negated, string pattern, FilterDialect dialect)
    : MatchCondition(path, negated)
{
    private readonly Lazy<PatternResult> _pattern = new(() => Pattern.Compile(pattern, dialect));

    public override Func<string?, BatchResult> BatchConditionOfText() =>
        text => _pattern.Value.Pattern?.IsMatch(text ?? "") is { } matches ? ResultOf(matches) : BatchResult.Unsure;

    protected override bool Matches(in FilterValue value, ref Evaluation evaluation) => value switch
    {
        // A real server closes the connection for a nil pointer. This server reports an error on purpose.
        { IsNil: true } => evaluation.Fail("value of type nil is not convertible to []byte"),
        { Type.Kind: ValueKind.String } => Compiled(ref evaluation) is { } compiled && Check(compiled.IsMatch(value.Text), ref evaluation),
        { Type: ListType<byte> } => Compiled(ref evaluation) is { } compiled
            && Check(MatchesBytes(compiled, (IReadOnlyList<byte>?)value.Reference ?? []), ref evaluation),
        _ => evaluation.Fail($"value of type {value.Type.GoName} is not convertible to []byte"),
    };

    private static bool? MatchesBytes(Pattern compiled, IReadOnlyList<byte> list)
    {
        if (list is byte[] array)
        {
            return compiled.IsMatch(array);
        }

        var buffer = ArrayPool<byte>.Shared.Rent(list.Count);
        for (var i = 0; i < list.Count; i++)
        {
            buffer[i] = list[i];
        }

        var matches = compiled.IsMatch(buffer.AsSpan(0, list.Count));
        ArrayPool<byte>.Shared.Return(buffer);
        return matches;
    }

    private bool Check(bool? result, ref Evaluation evaluation) =>
        result ?? evaluation.Fail($"the regular expression {GoText.Quote(pattern)} takes too long");

    private Pattern? Compiled(ref Evaluation evaluation)
    {
        if (_pattern.Value.Pattern is { } compiled)
        {
            return compiled;
        }

        evaluation.Fail($"failed to compile regular expression {GoText.Quote(pattern)}: {_pattern.Value.Error}");
        return null;
    }
}
