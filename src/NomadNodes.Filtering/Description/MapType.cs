using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

internal sealed class MapType<T>(FilterType<T> valueType)
    : FilterType<IReadOnlyDictionary<string, T>?>(ValueKind.Map, "map", "map[string]" + valueType.GoName), IDictionaryType
{
    public FilterType Value => valueType;

    public int Count(in FilterValue map) => map.Reference is IReadOnlyDictionary<string, T> entries ? entries.Count : 0;

    public bool TryFind(in FilterValue map, string key, out FilterValue value)
    {
        if (map.Reference is IReadOnlyDictionary<string, T> entries && entries.TryGetValue(key, out var found))
        {
            value = valueType.Wrap(found);
            return true;
        }

        value = default;
        return false;
    }

    // The enumerator of the usual class is a struct. With the interface, an enumerator would be allocated for every record.
    public void Visit<TVisitor>(in FilterValue map, ref TVisitor visitor)
        where TVisitor : IEntryVisitor, allows ref struct
    {
        switch (map.Reference)
        {
            case Dictionary<string, T> dictionary:
                VisitDictionary(dictionary, ref visitor);
                break;
            case IReadOnlyDictionary<string, T> entries:
                VisitEntries(entries, ref visitor);
                break;
        }
    }

    internal override FilterValue Wrap(IReadOnlyDictionary<string, T>? value) => new(this, value);

    internal override PathStep StepTo(string part) => new KeyStep(this, valueType, part);

    /// <summary>Nomad: a missing key is not an error if it is the last part of the path.</summary>
    internal override BatchCondition<IReadOnlyDictionary<string, T>?>? ToBatchCondition(
        ReadOnlySpan<string> parts, MatchCondition condition) =>
        !parts.IsEmpty && valueType.ToBatchCondition(parts[1..], condition) is { } batchCondition
            ? new BatchEntry<T>(parts[0], parts.Length == 1 ? condition.ResultIfMissing : BatchResult.Unsure, batchCondition)
            : null;

    private void VisitDictionary<TVisitor>(Dictionary<string, T> entries, ref TVisitor visitor)
        where TVisitor : IEntryVisitor, allows ref struct
    {
        foreach (var (key, value) in entries)
        {
            if (visitor.Visit(key, valueType.Wrap(value)))
            {
                return;
            }
        }
    }

    private void VisitEntries<TVisitor>(IReadOnlyDictionary<string, T> entries, ref TVisitor visitor)
        where TVisitor : IEntryVisitor, allows ref struct
    {
        foreach (var (key, value) in entries)
        {
            if (visitor.Visit(key, valueType.Wrap(value)))
            {
                return;
            }
        }
    }
}

/// <summary>A map whose value type is not known to the caller.</summary>
internal interface IDictionaryType
{
    FilterType Value { get; }

    int Count(in FilterValue map);

    bool TryFind(in FilterValue map, string key, out FilterValue value);

    /// <summary>Calls the visitor for each entry until it returns true.</summary>
    void Visit<TVisitor>(in FilterValue map, ref TVisitor visitor)
        where TVisitor : IEntryVisitor, allows ref struct;
}

internal interface IEntryVisitor
{
    /// <summary>Returns true to stop.</summary>
    bool Visit(string key, in FilterValue value);
}
