using System.Numerics;
using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

internal sealed class StringType() : FilterType<string>(ValueKind.String, "string", "string")
{
    internal override FilterValue Wrap(string value) => new(this, value);

    internal override BatchCondition<string>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        parts.IsEmpty && condition.BatchConditionOfText() is { } check ? new BatchValue<string>(check) : null;
}

internal sealed class BoolType(string goName = "bool") : FilterType<bool>(ValueKind.Bool, "bool", goName)
{
    internal override FilterType<bool> Renamed(string goName) => new BoolType(goName);

    internal override FilterValue Wrap(bool value) => new(this, value ? 1UL : 0UL);

    internal override BatchCondition<bool>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        parts.IsEmpty && condition.BatchConditionOfBits(this) is { } check ? new BatchValue<bool>(check) : null;
}

internal sealed class IntegerType<T>(ValueKind kind, string kindName, string? goName = null)
    : FilterType<T>(kind, kindName, goName ?? kindName)
    where T : struct, IBinaryInteger<T>
{
    internal override FilterType<T> Renamed(string goName) => new IntegerType<T>(Kind, KindName, goName);

    internal override FilterValue Wrap(T value) => new(this, ulong.CreateTruncating(value));

    internal override BatchCondition<T>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        parts.IsEmpty && condition.BatchConditionOfBits(this) is { } check ? new BatchValue<T>(check) : null;
}

internal sealed class FloatType() : FilterType<double>(ValueKind.Float, "float64", "float64")
{
    internal override FilterValue Wrap(double value) => new(this, BitConverter.DoubleToUInt64Bits(value));

    internal override BatchCondition<double>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) =>
        parts.IsEmpty && condition.BatchConditionOfBits(this) is { } check ? new BatchValue<double>(check) : null;
}
