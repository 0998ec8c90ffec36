using System.Runtime.CompilerServices;
using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

/// <summary>A field of a struct and the step to it.</summary>
internal abstract class Member<TOwner> : PathStep
{
    /// <summary>
    /// Gets the batch condition for the rest of the path, applied to the struct (<see cref="Condition.ToBatchCondition"/>).
    /// </summary>
    public abstract BatchCondition<TOwner>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition);
}

internal sealed class Member<TOwner, TValue>(Func<TOwner, TValue> get, FilterType<TValue> type) : Member<TOwner>
{
    public override FilterType? Next => type;

    public override bool TryTake(in FilterValue value, out FilterValue next, out PathError error)
    {
        next = type.Wrap(get(Owner(value.Reference!)));
        error = default;
        return true;
    }

    public override BatchCondition<TOwner>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        type.ToBatchCondition(parts, condition) is { } batchCondition ? new BatchMember<TOwner, TValue>(get, batchCondition) : null;

    // The value always has the type of the struct, and a cast with a check would double the time.
    private static TOwner Owner(object reference) =>
        typeof(TOwner).IsValueType ? (TOwner)reference : Unsafe.As<object, TOwner>(ref reference);
}
