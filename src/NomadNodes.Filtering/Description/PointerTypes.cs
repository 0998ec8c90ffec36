using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

/// <summary>A pointer. Nomad always follows pointers, so its values are the values of the target type.</summary>
internal sealed class PointerType<T>(FilterType<T> target) : FilterType<T>(target.Kind, target.KindName, "*" + target.GoName)
{
    internal override FilterValue Wrap(T value) => target.Wrap(value);

    internal override BatchCondition<T>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        target.ToBatchCondition(parts, condition);

    internal override PathStep StepTo(string part) => target.StepTo(part);
}

internal sealed class OptionalValueType<T>(FilterType<T> target) : FilterType<T?>(target.Kind, target.KindName, "*" + target.GoName)
    where T : struct
{
    internal override FilterValue Wrap(T? value) => value is { } present ? target.Wrap(present) : new FilterValue(this, null);

    internal override BatchCondition<T?>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        target.ToBatchCondition(parts, condition) is { } batchCondition ? new BatchOptional<T>(batchCondition) : null;

    internal override PathStep StepTo(string part) => target.StepTo(part);
}
