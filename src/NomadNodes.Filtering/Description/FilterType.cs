using NomadNodes.Filtering.Compilation;

namespace NomadNodes.Filtering.Description;

/// <summary>
/// Describes how filters compare the values of a Go type and select parts of them. A description is immutable. It reads values with
/// delegates and not with reflection.
/// </summary>
public abstract class FilterType
{
    private protected FilterType(ValueKind kind, string kindName, string goName) => (Kind, KindName, GoName) = (kind, kindName, goName);

    /// <summary>Gets the name of the Go type for error texts, such as <c>map[string]*structs.DriverInfo</c>.</summary>
    public string GoName { get; }

    internal ValueKind Kind { get; }

    /// <summary>Gets the name of Go's kind, such as <c>int64</c> for a duration.</summary>
    internal string KindName { get; }

    /// <summary>Gets the step to the part with a name, key or index.</summary>
    internal virtual PathStep StepTo(string part) => new DeadEndStep();
}

/// <summary>Describes a Go type whose values are stored as <typeparamref name="T"/>.</summary>
public abstract class FilterType<T> : FilterType
{
    private protected FilterType(ValueKind kind, string kindName, string goName)
        : base(kind, kindName, goName)
    {
    }

    internal abstract FilterValue Wrap(T value);

    /// <summary>Gets the same type with another name.</summary>
    internal virtual FilterType<T> Renamed(string goName) => throw new NotSupportedException($"{GoName} cannot have another name.");

    /// <summary>
    /// Gets the batch condition for the value at the end of a path that begins at this type. Returns null if there is none
    /// (<see cref="Condition.ToBatchCondition"/>).
    /// </summary>
    internal virtual BatchCondition<T>? ToBatchCondition(ReadOnlySpan<string> parts, MatchCondition condition) => null;
}
