using System.Globalization;
using NomadNodes.Filtering.Description;

namespace NomadNodes.Filtering.Compilation;

/// <summary>The state of an evaluation of one record. It is on the stack, so that records that do not match need no allocation.</summary>
internal struct Evaluation
{
    /// <summary>The limit for one record. It is necessary because the number of elements multiplies in nested collections.</summary>
    private const int MaxElements = 1_000_000;

    private readonly Binding[] _bindings;
    private readonly CancellationToken _cancellation;
    private int _elements;

    /// <summary>Begins an evaluation.</summary>
    /// <param name="record">The record.</param>
    /// <param name="bindings">A buffer for the elements of the filter's collections.</param>
    /// <param name="cancellation">Ends the evaluation at the next element of a collection.</param>
    public Evaluation(FilterValue record, Binding[] bindings, CancellationToken cancellation)
    {
        Record = record;
        _bindings = bindings;
        _cancellation = cancellation;
    }

    public readonly FilterValue Record { get; }

    /// <summary>Gets the error, or null. After an error, the results of conditions have no meaning.</summary>
    public string? Error { get; private set; }

    public bool Fail(string error)
    {
        Error = error;
        return false;
    }

    public readonly ref readonly Binding Bound(int slot) => ref _bindings[slot];

    public bool Bind(int slot, in FilterValue index, in FilterValue element)
    {
        _cancellation.ThrowIfCancellationRequested();
        _bindings[slot] = new Binding(index, element);
        return ++_elements <= MaxElements || Fail($"the filter looks at more than {MaxElements} elements of one object");
    }
}

/// <summary>The current element of a collection.</summary>
/// <param name="Index">The position in the list or the key in the map.</param>
internal readonly record struct Binding(FilterValue Index, FilterValue Element)
{
    /// <summary>Gets the index as a part of a path.</summary>
    public string IndexText =>
        Index.Type.Kind == ValueKind.String ? Index.Text : ((long)Index.Bits).ToString(CultureInfo.InvariantCulture);
}
