using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

/// <summary>The operators <c>contains</c> and <c>in</c>, for substrings, elements of lists and keys of maps.</summary>
internal sealed class ContainsCondition(CompiledPath path, bool negated, MatchValue wanted) : MatchCondition(path, negated)
{
    private readonly byte[]? _wantedBytes = GoText.HasEscapedBytes(wanted.Text) ? GoText.Encode(wanted.Text) : null;

    public override Func<string?, BatchResult> BatchConditionOfText() => text => ResultOf(IsSubstring(text ?? ""));

    protected override bool Matches(in FilterValue value, ref Evaluation evaluation) => value.IsNil
        ? Reject(value, ref evaluation)
        : value.Type.Kind switch
        {
            ValueKind.String => IsSubstring(value.Text),
            ValueKind.List => IsElement(value, (ISequenceType)value.Type, ref evaluation),
            ValueKind.Map => ((IDictionaryType)value.Type).TryFind(value, wanted.Text, out _),
            // Nomad: if the value cannot be converted to the type of the field, that error comes before the error for the operator.
            var kind => wanted.CheckFor(kind, ref evaluation) && Reject(value, ref evaluation),
        };

    // Go's strings consist of bytes, so a part of a character can be a substring.
    private bool IsSubstring(string text) => _wantedBytes is null
        ? text.Contains(wanted.Text, StringComparison.Ordinal)
        : GoText.Encode(text).AsSpan().IndexOf(_wantedBytes) >= 0;

    private bool IsElement(in FilterValue value, ISequenceType list, ref Evaluation evaluation)
    {
        var kind = list.Element.Kind;
        if (kind == ValueKind.Any)
        {
            return IsElementOfMixed(value, list, ref evaluation);
        }

        if (!MatchValue.CanEqual(kind))
        {
            return RejectElement(ref evaluation);
        }

        return wanted.CheckFor(kind, ref evaluation) && IsElement(value, list);
    }

    private bool IsElement(in FilterValue value, ISequenceType list)
    {
        var count = list.Count(value);
        for (var i = 0; i < count; i++)
        {
            var element = list.ElementAt(value, i);
            if (!element.IsNil && wanted.IsEqual(element))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Nomad: elements to whose type the value cannot be converted are ignored.</summary>
    private bool IsElementOfMixed(in FilterValue value, ISequenceType list, ref Evaluation evaluation)
    {
        var count = list.Count(value);
        for (var i = 0; i < count; i++)
        {
            var element = list.ElementAt(value, i);
            if (element.IsNil || !MatchValue.CanEqual(element.Type.Kind))
            {
                return RejectElement(ref evaluation);
            }

            if (wanted.CanBe(element.Type.Kind) && wanted.IsEqual(element))
            {
                return true;
            }
        }

        return false;
    }

    private static bool RejectElement(ref Evaluation evaluation) =>
        evaluation.Fail("unable to find suitable primitive comparison function for \"in\" comparison");

    private bool Reject(in FilterValue value, ref Evaluation evaluation) =>
        evaluation.Fail($"cannot perform in/contains operations on type {value.KindName} for selector: \"{SelectorText}\"");
}
